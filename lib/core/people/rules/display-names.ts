import { type Assembly, traitsOf } from "@/lib/core/events/rules/assembly"
import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import { phrases, withRemark } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Participant } from "../schema"
import { isPlaceholder } from "./entry-kind"

export type Namesake = {
  id: string
  name: string
  sex: "MALE" | "FEMALE" | null
  ethnicity: string
  groupShortName: string
  unit: string
  entryKind?: Participant["entryKind"]
}

/** Only a congress marks sex and ethnicity, and only behind Chinese names. */
const withUsualMarks = (person: Namesake, assembly?: Assembly): Namesake =>
  traitsOf(assembly).recordsEthnicity && !isAlphabetic(person.name) ? person : { ...person, sex: null, ethnicity: "" }

const sexWord = (sex: Namesake["sex"]): string => (sex === "MALE" ? "男" : sex === "FEMALE" ? "女" : "")

type Teller = (person: Namesake) => string
/**
 * Ways to tell people with the same name apart: electing unit, sex, both, workplace, ethnicity.
 */
const TELLERS: readonly Teller[] = [
  (p) => p.groupShortName,
  (p) => (p.sex === "FEMALE" ? "女" : ""),
  (p) => phrases([sexWord(p.sex), p.groupShortName], officeLocale()),
  (p) => p.unit,
  (p) => phrases([p.groupShortName, p.unit], officeLocale()),
  (p) => p.ethnicity,
  (p) => phrases([sexWord(p.sex), p.ethnicity, p.groupShortName, p.unit], officeLocale()),
]

const allDifferent = (texts: readonly string[]): boolean => new Set(texts).size === texts.length
const bracketed = (name: string, annotation: string): string => withRemark(name, annotation, officeLocale())

function byKey<P>(people: readonly P[], key: (person: P) => string): P[][] {
  const groups = new Map<string, P[]>()
  for (const person of people) {
    const same = groups.get(key(person))
    if (same) same.push(person)
    else groups.set(key(person), [person])
  }
  return [...groups.values()]
}

/** The additions for people with the same name: the first way that distinguishes all of them, else a number. */
function tell(same: readonly Namesake[], tellers: readonly Teller[], assembly?: Assembly): string[] {
  if (same.every(isPlaceholder)) return same.map(() => "")
  // （男） says nothing beside somebody whose sex is not on file.
  const isKnown = same.every(({ sex }) => sex !== null)
  const people = same
    .map((person) => withUsualMarks(person, assembly))
    .map((person) => (isKnown || person.sex === "FEMALE" ? person : { ...person, sex: null }))
  for (const teller of tellers) {
    const texts = people.map(teller)
    if (allDifferent(texts)) return texts
  }
  return same.map((_, index) => String(index + 1))
}

/**
 * Names for the screen, with an addition where several people have the same name: 王伟（城关） 王伟（东山）, 李萌
 * 李萌（女）. If nothing distinguishes them, they are numbered in list order.
 */
export const displayNames = (people: readonly Namesake[], assembly?: Assembly): Map<string, string> =>
  namesBeside(people, () => "", assembly)

/**
 * The same for a list that shows more than the name (`shown`, e.g. the delegation): only people for whom that is the
 * same too need an addition.
 */
export function namesBeside<P extends Namesake>(
  people: readonly P[],
  shown: (person: P) => string,
  assembly?: Assembly,
): Map<string, string> {
  const names = new Map<string, string>()
  for (const same of byKey(people, (person) => `${person.name}/${shown(person)}`)) {
    const annotations = same.length === 1 ? [""] : tell(same, TELLERS, assembly)
    same.forEach((person, index) => {
      names.set(person.id, bracketed(person.name, annotations[index] ?? ""))
    })
  }
  return names
}

const minority = (ethnicity: string): string => (/^汉族?$/u.test(ethnicity.trim()) ? "" : ethnicity.trim())
const marks = (person: Namesake): string[] =>
  [person.sex === "FEMALE" ? "女" : "", minority(person.ethnicity)].filter((mark) => mark !== "")

/**
 * Additions in published lists when the usual remarks do not distinguish people: electing unit, workplace, then both.
 */
const LIST_TELLERS: readonly Teller[] = [
  () => "",
  (p) => p.groupShortName,
  (p) => p.unit,
  (p) => phrases([p.groupShortName, p.unit], officeLocale()),
]

/**
 * Names as in published lists: women （女）, minorities （回族）, both （女，回族）, plus an
 * addition where several people have the same name: 王凯（山东） 王凯（河南） 陈静（女，河北）. `groupShown`: the list
 * shows the delegation, so only people of the same delegation need an addition. Participation id → text.
 */
export function listedNames(
  people: readonly Namesake[],
  { groupShown = false, assembly }: { groupShown?: boolean; assembly?: Assembly } = {},
): Map<string, string> {
  const shown = new Map<string, string>()
  const key = (person: Namesake): string => (groupShown ? `${person.name}/${person.groupShortName}` : person.name)
  for (const same of byKey(people, key)) {
    const annotations = tell(
      same,
      LIST_TELLERS.map((teller) => (person) => phrases([...marks(person), teller(person)], officeLocale())),
      assembly,
    )
    same.forEach((person, index) => {
      const own = annotations[index] ?? ""
      const annotation = /^\d+$/.test(own)
        ? phrases([...marks(withUsualMarks(person, assembly)), own], officeLocale())
        : own
      shown.set(person.id, bracketed(person.name, annotation))
    })
  }
  return shown
}

/** The most characters of an addition where there is little room. */
const SHORT = 6

/** Without what all begin with, and cut, if that still tells them apart. */
function shortened(additions: readonly string[]): readonly string[] {
  // Words in an alphabet are never cut.
  if (additions.some(isAlphabetic)) {
    const firstWords = additions.map((addition) => addition.replace(/^the /i, "").split(/[ ,]/)[0] ?? "")
    return allDifferent(firstWords) ? firstWords : additions
  }
  const spelled = additions.map((addition) => [...addition])
  if (spelled.every(({ length }) => length <= SHORT)) return additions
  const [first = []] = spelled
  const differs = first.findIndex((character, at) => spelled.some((other) => other[at] !== character))
  const from = Math.max(0, Math.min(differs, ...spelled.map(({ length }) => length - SHORT)))
  const cut = spelled.map((characters) => characters.slice(from, from + SHORT).join(""))
  return allDifferent(cut) ? cut : additions
}

/** Only the additions of `namesBeside`, short enough for a seat of a chart. People without a namesake have no entry. */
export function shortAdditions<P extends Namesake>(
  people: readonly P[],
  shown: (person: P) => string = () => "",
  assembly?: Assembly,
): Map<string, string> {
  const namesakes = byKey(
    people.filter((person) => !isPlaceholder(person)),
    (person) => `${person.name}/${shown(person)}`,
  ).filter(({ length }) => length > 1)
  return new Map(
    namesakes.flatMap((same) => {
      const additions = shortened(tell(same, TELLERS, assembly))
      return same.map(({ id }, index): [string, string] => [id, additions[index] ?? ""])
    }),
  )
}
