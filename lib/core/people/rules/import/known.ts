import { isMisspelling, nearNameFinder } from "@/lib/core/names/rules/near-names"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { groupedBy } from "@/lib/kernel/grouped"
import type { PersonValues } from "../../schema"
import type { PERSON_FIELDS } from "../../schema/fields"
import { maskedPhone } from "../masked-phone"
import { differs, hasSamePhone, nothingContradicts } from "../same-person"
import type { Entry } from "./entry"
import { askWho, isStatedSingly, NEW_PERSON } from "./who"

/** A person of the directory. `member`: they belong, or belonged, to the body whose list this is. */
export type OfficePerson = Pick<PersonValues, (typeof PERSON_FIELDS)[number]> & {
  id: string
  member: boolean
}

/** As many namesakes as a row offers. */
const OFFERED = 20

const candidate = ({ id, name, unit, post, phone }: OfficePerson): { id: string; label: string } => ({
  id,
  label: [name, unit, post, maskedPhone(phone)].filter(Boolean).join(" · "),
})
const sameUnit = (row: PersonValues, person: OfficePerson): boolean => row.unit !== "" && row.unit === person.unit

/** Another sex rules a namesake out, and so does another phone, unless the unit is the same. */
const mayBe = (row: PersonValues, person: OfficePerson): boolean =>
  !differs(row.sex, person.sex) && (!differs(row.phone, person.phone) || sameUnit(row, person))

/** The namesake whom nothing in the row contradicts: the only one, the only one of its unit, or the body's only one. */
function onlyOne(row: PersonValues, namesakes: readonly OfficePerson[]): OfficePerson | null {
  const ofUnit = namesakes.filter((person) => sameUnit(row, person))
  const left = ofUnit.length > 0 ? ofUnit : namesakes
  const [person, second] = left.length > 1 ? left.filter(({ member }) => member) : left
  return person && !second && !differs(row.unit, person.unit) && !differs(row.phone, person.phone) ? person : null
}

/** The people whom an entry may mean. Without `assumed` its row waits for the answer. */
type Unsure = { readonly entry: Entry; readonly people: readonly OfficePerson[]; readonly assumed?: string }

/** Whom name and phone make certain, and the entries that have other namesakes. */
function byNames(
  entries: readonly Entry[],
  people: readonly OfficePerson[],
  known: Map<Entry, OfficePerson>,
): Unsure[] {
  const byName = groupedBy(people, ({ name }) => nameKey(name))
  return [...groupedBy(entries, ({ values }) => nameKey(values.name))].flatMap(([key, same]) => {
    const free = new Set(byName.get(key))
    for (const entry of same) {
      const person = [...free].find((other) => hasSamePhone(entry.values, other))
      if (!person) continue
      free.delete(person)
      known.set(entry, person)
    }
    const unsure = same
      .filter((entry) => !known.has(entry))
      .map((entry) => ({ entry, people: [...free].filter((person) => mayBe(entry.values, person)) }))
      .filter((each) => each.people.length > 0)
      .map((each) => ({ ...each, assumed: onlyOne(each.entry.values, each.people)?.id }))
    const claims = groupedBy(unsure, ({ assumed }) => assumed)
    return unsure.map((each) => (claims.get(each.assumed)?.length === 1 ? each : { ...each, assumed: undefined }))
  })
}

/**
 * Near names, unless the row contradicts that person or the file `names` them too. The row waits when the phone is the same or the
 * character is easily mistaken. Otherwise it is a new person, because in long lists many people differ in one character.
 */
function byNearNames(entries: readonly Entry[], people: readonly OfficePerson[], names: readonly string[]): Unsure[] {
  const inFile = new Set(names.map(nameKey))
  const nearTo = nearNameFinder(people.filter(({ name }) => !inFile.has(nameKey(name))))
  return entries
    .map((entry): Unsure => {
      const { values } = entry
      const near = nearTo(values.name).filter((person) => nothingContradicts(values, person))
      const likely = near.filter((person) => hasSamePhone(values, person) || isMisspelling(person.name, values.name))
      return { entry, people: [...new Set([...likely, ...near])], assumed: likely.length > 0 ? undefined : NEW_PERSON }
    })
    .filter((each) => each.people.length > 0)
}

/** The codes of the doubt that waits, of the one that is assumed, and of the one for many that are assumed. */
const OF_NAMESAKES = { open: "namesake", single: "known_name", many: "known_names" } as const
const OF_NEAR_NAMES = { open: "near_name", single: "near_new", many: "near_names" } as const

function askAll(
  unsure: readonly Unsure[],
  codes: Readonly<Record<keyof typeof OF_NAMESAKES, string>>,
  known: Map<Entry, OfficePerson>,
): void {
  const taken = new Set([...known.values()].map(({ id }) => id))
  const stated = unsure.filter(({ assumed }) => assumed !== undefined)
  for (const { entry, people, assumed: proposed } of [
    ...unsure.filter(({ assumed }) => assumed === undefined),
    ...stated,
  ]) {
    const assumed = taken.has(proposed ?? "") ? undefined : proposed
    const answer =
      assumed === undefined || isStatedSingly(entry, codes.many, stated.length)
        ? askWho(entry, assumed ? codes.single : codes.open, people.slice(0, OFFERED).map(candidate), assumed)
        : assumed
    const person = people.find(({ id }) => id === answer)
    if (!person) continue
    if (taken.has(person.id)) entry.row.note("name", "person_taken", "error")
    taken.add(person.id)
    known.set(entry, person)
    entry.row.show("name", [candidate(person).label])
  }
}

/**
 * Matches the entries that are new to a list against the directory, so that a person keeps one record. Name and phone together are
 * certain. A single namesake whom nothing contradicts is assumed, and otherwise the row asks. Nobody is taken for two rows.
 */
export function matchKnown(
  entries: readonly Entry[],
  people: readonly OfficePerson[],
  names: readonly string[],
): Map<Entry, OfficePerson> {
  const known = new Map<Entry, OfficePerson>()
  if (people.length === 0) return known
  const namesakes = byNames(entries, people, known)
  const named = new Set([...known.keys(), ...namesakes.map(({ entry }) => entry)])
  askAll(namesakes, OF_NAMESAKES, known)
  const near = byNearNames(
    entries.filter((entry) => !named.has(entry)),
    people,
    names,
  )
  askAll(near, OF_NEAR_NAMES, known)
  for (const { entry, people: others, assumed } of near)
    if (assumed && !known.has(entry))
      entry.row.note("name", "near_name", "warning", {
        others: { list: others.slice(0, 3).map((other) => candidate(other).label) },
      })
  return known
}
