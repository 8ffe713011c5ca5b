import {
  certainMatches,
  type Identity,
  identify,
  PersonIndex,
  type PersonMatch,
} from "@/lib/core/names/rules/same-person"
import { groupedBy } from "@/lib/kernel/grouped"
import type { ListedPerson } from "../../schema"
import { maskedPhone } from "../masked-phone"
import { unitAndPost } from "../unit-and-post"
import type { Imported } from "./changes"
import type { Entry } from "./entry"
import { askWho, isStatedSingly, NEW_PERSON } from "./who"

type Match = PersonMatch<ListedPerson>
type Compared = { readonly entry: Entry; readonly identity: Identity; readonly matches: readonly Match[] }

const placeOnList = ({ name, groupName, unit }: Identity, category: string): string =>
  `${name}\n${category}\n${groupName}\n${groupName === "" ? unit : ""}`

/** Only what tells namesakes apart: the end of the phone number, or else the post or the domain of the address. */
const candidate = ({ id, name, groupName, unit, post, phone, email }: ListedPerson): { id: string; label: string } => ({
  id,
  label: [name, groupName, unit, maskedPhone(phone).slice(-8) || post || email.split("@")[1]]
    .filter(Boolean)
    .join(" · "),
})

/** The rows for which `choose` leaves one person, whom it leaves for no other row. */
function solePairs(rows: readonly Compared[], choose: (row: Compared) => ListedPerson[]): [Compared, ListedPerson][] {
  const chosen = rows.map((row) => ({ row, people: choose(row) }))
  const claims = groupedBy(
    chosen.flatMap(({ people }) => people.slice(0, 2)),
    (person) => person,
  )
  return chosen.flatMap(({ row, people: [person, second] }): [Compared, ListedPerson][] =>
    person && !second && claims.get(person)?.length === 1 ? [[row, person]] : [],
  )
}

const those =
  (fits: (match: Match) => boolean) =>
  ({ matches }: Compared): ListedPerson[] =>
    matches.filter(fits).map(({ item }) => item)
const namesakes = those(({ name }) => name === "agrees")
const contradicted = those(
  ({ sex, groupName, unit, phone }) =>
    sex === "differs" || groupName === "differs" || (unit === "differs" && phone === "differs"),
)

/** A namesake with another address may be somebody else, unless the unit agrees. In a new term, so may one with another number and post. */
function seemsAnother({ values }: Entry, match: Match, isNewTerm: boolean): boolean {
  if (match.name !== "agrees") return false
  if (match.email === "differs" && match.unit !== "agrees") return true
  const written = unitAndPost(values)
  const stored = unitAndPost(match.item)
  return isNewTerm && match.phone === "differs" && !written.includes(stored) && !stored.includes(written)
}

/** Whether a namesake stands where the row does: in its category, and in its group or unit, or under its number. */
function standsAlike({ row, values, given }: Entry, { item, groupName, unit }: Match, imported?: Imported): boolean {
  if (item.category !== values.category && given.has("category")) return false
  if (values.groupName !== "") return groupName === "agrees"
  const numbers = [item.listNumber, Number(imported?.listNumber)]
  return item.groupName !== "" || unit !== "differs" || numbers.includes(row.values.listNumber ?? -1)
}

/**
 * Matches rows to people on the list. Beside those who are certainly the same, a row means the only person in its place on the list, as
 * that is or as the last import had it. A new name at a known address is stated, and so is the sole member of a name in a body. If
 * somebody else may match, the row asks. With `trustsNames`, a name that the file and the list each have once needs only not to
 * contradict an address, a number or the sex.
 */
export function matchListed(
  sound: readonly Entry[],
  existing: readonly ListedPerson[],
  imported: ReadonlyMap<string, Imported>,
  isBody: boolean,
  isNewTerm = false,
  trustsNames = false,
): Map<Entry, ListedPerson> {
  const matched = new Map<Entry, ListedPerson>()
  if (existing.length === 0) return matched
  const index = PersonIndex.of(existing)
  const rows = sound.map((entry): Compared => {
    const identity = identify(entry.values)
    return { entry, identity, matches: index.find(identity) }
  })
  const open = new Set(rows)
  const free = new Set(existing)
  const isOpen = ([row, person]: [Compared, ListedPerson]): boolean => open.has(row) && free.has(person)
  function settle([row, person]: [Compared, ListedPerson]): void {
    open.delete(row)
    free.delete(person)
    matched.set(row.entry, person)
  }
  function assume(pairs: [Compared, ListedPerson][], single: string, many: string): void {
    for (const [row, person] of pairs) {
      const isSingle = isStatedSingly(row.entry, many, pairs.length)
      if (isSingle && askWho(row.entry, single, [candidate(person)], person.id) === NEW_PERSON) open.delete(row)
      else settle([row, person])
    }
  }

  solePairs(rows, ({ matches }) => certainMatches(matches)).forEach(settle)
  if (open.size === 0) return matched
  const holders = solePairs(
    rows,
    those(({ email }) => email === "agrees"),
  )
  const isPlain = ([row, person]: [Compared, ListedPerson]): boolean =>
    isOpen([row, person]) &&
    !row.matches.some((match) =>
      match.item === person
        ? seemsAnother(row.entry, match, isNewTerm)
        : match.email === "agrees" && match.verdict !== "sharing" && free.has(match.item),
    )
  const asImported = (
    person: ListedPerson,
  ): ListedPerson | Record<"name" | "category" | "groupName" | "unit", string> => {
    const { name, category = person.category, groupName = "", unit = "" } = imported.get(person.id) ?? {}
    return name === undefined ? person : { name, category, groupName, unit }
  }
  for (const describe of [(person: ListedPerson) => person, asImported]) {
    const places = groupedBy(existing, (person) => placeOnList(identify(describe(person)), describe(person).category))
    solePairs(rows, ({ entry, identity }) => places.get(placeOnList(identity, entry.values.category)) ?? [])
      .filter(isPlain)
      .forEach(settle)
  }
  // The address is somebody's own if nobody else has it, or if the number agrees too.
  const holderOf = new Map(holders)
  const renamed = solePairs(rows, (row) =>
    those(
      ({ verdict, email, phone, item }) =>
        verdict === "renamed" && email === "agrees" && (phone === "agrees" || holderOf.get(row) === item),
    )(row),
  )
  assume(renamed.filter(isOpen), "same_contact", "same_contacts")
  const isUncontradicted = ([row, person]: [Compared, ListedPerson]): boolean =>
    row.matches.some(({ item, email, phone, sex }) => item === person && ![email, phone, sex].includes("differs"))
  if (trustsNames) solePairs(rows, namesakes).filter(isPlain).filter(isUncontradicted).forEach(settle)
  const members = isBody ? solePairs(rows, namesakes).filter(isPlain) : []
  assume(
    members.filter(([row, member]) => !contradicted(row).includes(member)),
    "same_member",
    "same_members",
  )

  const left = new Set(free)
  for (const row of open) {
    const { entry } = row
    const mayBe = (match: Match): boolean =>
      ["same", "renamed"].includes(match.verdict) ||
      (match.phone === "agrees" && match.verdict !== "other") ||
      holderOf.get(row) === match.item ||
      seemsAnother(entry, match, isNewTerm) ||
      (match.name === "agrees" && standsAlike(entry, match, imported.get(match.item.id)))
    const possible = those((match) => left.has(match.item) && mayBe(match))(row)
    if (possible.length === 0) {
      const other = namesakes(row).find((person) => left.has(person))
      if (other) entry.row.note("name", "namesake", "warning", { other: candidate(other).label })
      continue
    }
    const answer = askWho(entry, "listed_person", possible.slice(0, 8).map(candidate))
    const person = possible.find(({ id }) => id === answer)
    if (person && free.has(person)) settle([row, person])
    else if (person) entry.row.note("name", "person_taken", "error")
  }
  return matched
}
