import { matchUnit } from "@/lib/core/names/rules/unit-names"
import { wordsIn } from "@/lib/core/people/rules/import/line"
import { AS_NEW, LEFT_OUT } from "../schema"
import type { Invited, NameQuestion, PastedName } from "../schema/people"

/** A person of the directory who has the pasted name. */
export type Namesake = { id: string; name: string; unit: string; post: string; phone: string; email: string }

const overlap = (a: string, b: string): boolean => a !== "" && b !== "" && (a.includes(b) || b.includes(a))

const confirms = (pasted: PastedName, person: Namesake): boolean =>
  (pasted.phone !== "" && pasted.phone === person.phone) ||
  (pasted.email !== "" && pasted.email === person.email) ||
  overlap(pasted.unit, person.unit) ||
  overlap(pasted.remark, person.unit + person.post)

const contradicts = (pasted: PastedName, person: Namesake): boolean =>
  (pasted.phone !== "" && person.phone !== "" && pasted.phone !== person.phone) ||
  (pasted.email !== "" && person.email !== "" && pasted.email !== person.email) ||
  (pasted.unit !== "" && person.unit !== "" && !overlap(pasted.unit, person.unit))

/**
 * Whom a pasted name stands for. It is taken without asking only when one person has it, or its details fit one namesake alone,
 * and nothing in the line speaks against them. `meant`: that person, AS_NEW, or null while it is unanswered or left out.
 * A name that nobody has is offered those of the `near` people whom the line does not contradict.
 */
export function settleName(
  pasted: PastedName,
  namesakes: readonly Namesake[],
  given = "",
  near: readonly Namesake[] = [],
): { meant: Namesake | typeof AS_NEW | null; question: NameQuestion | null } {
  const confirmed = namesakes.filter((person) => confirms(pasted, person))
  const [only, other] = confirmed.length > 0 ? confirmed : namesakes
  if (only && !other && !pasted.doubt && !contradicts(pasted, only)) return { meant: only, question: null }
  const offered = only ? namesakes : near.filter((person) => !contradicts(pasted, person))
  const reason = pasted.doubt ?? (other ? "several" : only ? "differs" : offered.length > 0 ? "near" : "unknown")
  const mayBeNew = reason !== "unreadable" && reason !== "group" && reason !== "units"
  const meant = offered.find(({ id }) => id === given) ?? (mayBeNew && given === AS_NEW ? AS_NEW : null)
  const candidates = offered.map(({ id, name, unit, post }) => ({ personId: id, name, unit, post }))
  const answer = meant || given === LEFT_OUT ? given : ""
  return { meant, question: { key: pasted.key, name: pasted.name, reason, candidates, mayBeNew, answer } }
}

/** True when a remark in brackets gave no field, raised no question and describes no namesake. */
export const isRemarkUnread = (pasted: PastedName, namesakes: readonly Namesake[]): boolean =>
  pasted.remark !== "" &&
  pasted.doubt === null &&
  !(pasted.remark === "列席" && pasted.part === "OBSERVER") &&
  ![pasted, ...namesakes].some(({ unit, post, phone }) => (unit + post + phone).includes(pasted.remark))

/**
 * Asks about each of the directory's `units` that stands in the text and is not `represented`: it was read as the heading or
 * detail of somebody who works elsewhere. The answer may give it a place.
 */
export function settleUnrepresented(
  text: string,
  units: readonly string[],
  represented: readonly string[],
  answers: Readonly<Record<string, string>>,
): Pick<Invited, "people" | "questions"> {
  const words = new Set(text.split(/[\r\n]/).flatMap((line) => wordsIn(line).map((word) => word.text)))
  const questions = units
    .filter((unit) => words.has(unit) && !represented.some((other) => overlap(unit, other)))
    .map((name): NameQuestion => {
      const key = `unrepresented ${name}`
      const answer = [name, LEFT_OUT].find((option) => option === answers[key]) ?? ""
      const candidates = [{ personId: name, name, unit: name, post: "" }]
      return { key, name, reason: "unrepresented", candidates, mayBeNew: false, answer }
    })
  const placeholder = { name: "", phone: "", email: "" }
  const place = { personId: null, post: "", phone: "", email: "", part: "DEPUTY", placeholder } as const
  const people = questions
    .filter(({ name, answer }) => answer === name)
    .map(({ key, name }) => ({ ...place, key, name, unit: name }))
  return { people, questions }
}

/** The unit that holds a pasted place; null while it is unanswered or left out. A candidate's `personId` is the unit's name. */
export function settleUnit(
  typed: string,
  units: readonly string[],
  answers: Readonly<Record<string, string>>,
): { unit: string | null; question: NameQuestion | null } {
  const { possible } = matchUnit(typed, units)
  if (possible.length === 0 || possible.includes(typed)) return { unit: typed, question: null }
  const key = `unit ${typed}`
  const given = answers[key] ?? ""
  const unit = given === AS_NEW ? typed : possible.includes(given) ? given : null
  const candidates = possible.map((name) => ({ personId: name, name, unit: "", post: "" }))
  const answer = unit || given === LEFT_OUT ? given : ""
  return { unit, question: { key, name: typed, reason: "unit", candidates, mayBeNew: true, answer } }
}
