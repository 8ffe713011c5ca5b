import { isMisspelling, nearNameFinder } from "@/lib/core/names/rules/near-names"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Candidate, type FieldChange, rowKey } from "@/lib/kernel/sheets/import"
import type { PersonValues } from "../../schema"
import { maskedPhone } from "../masked-phone"
import { differs, hasSamePhone, nothingContradicts } from "../same-person"
import { NEW_PERSON } from "./match"
import type { ParsedRow } from "./row"

/** A person of the directory. `member`: they belong, or belonged, to the body whose list this is. */
export type OfficePerson = Pick<PersonValues, "name" | "phone" | "unit" | "post" | "sex"> & {
  id: string
  member: boolean
}

/** Whom a row is taken for. `candidates`: the user may say otherwise. `staysNew`: without an answer it is a new person. */
type Known = { personId: string | null; candidates?: Candidate[]; staysNew?: true }

/** As many namesakes as a row offers. */
const OFFERED = 20

const candidate = ({ id, name, unit, post, phone }: OfficePerson): Candidate => ({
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

/**
 * Matches the rows that are new to a list against the directory, so that a person keeps one record. Name and phone together are
 * certain. A single namesake whom nothing contradicts is proposed. Otherwise the row asks (`which_known`), or is a new person
 * when the import is `unattended`. Nobody is taken for two rows.
 */
export function matchKnown(
  rows: readonly ParsedRow[],
  people: readonly OfficePerson[],
  resolutions: Readonly<Record<string, string>>,
  unattended: boolean,
): Map<ParsedRow, Known> {
  const byName = groupedBy(people, ({ name }) => nameKey(name))
  const known = new Map<ParsedRow, Known>()
  for (const [key, sameRows] of groupedBy(rows, ({ values }) => nameKey(values.name))) {
    const all = byName.get(key) ?? []
    const free = new Set(all)
    const take = (row: ParsedRow, person: OfficePerson, candidates?: Candidate[]): void => {
      free.delete(person)
      known.set(row, { personId: person.id, candidates })
    }
    for (const row of sameRows) {
      const person = [...free].find(({ phone }) => phone !== "" && phone === row.values.phone)
      if (person) take(row, person)
    }
    const unsure = sameRows.filter((row) => !known.has(row))
    const namesakesOf = new Map(unsure.map((row) => [row, [...free].filter((person) => mayBe(row.values, person))]))
    const offered = (row: ParsedRow): Candidate[] => (namesakesOf.get(row) ?? []).slice(0, OFFERED).map(candidate)
    for (const [row, namesakes] of namesakesOf) {
      const answer = resolutions[rowKey(row)]
      const chosen = namesakes.find((person) => person.id === answer && free.has(person))
      if (chosen) take(row, chosen, offered(row))
      else if (namesakes.length === 0) known.set(row, { personId: null })
      else if (answer === NEW_PERSON) known.set(row, { personId: null, candidates: offered(row) })
    }
    const open = [...namesakesOf].filter(([row]) => !known.has(row))
    const proposals = open.map(([row, namesakes]) => ({ row, person: onlyOne(row.values, namesakes) }))
    for (const { row, person } of proposals) {
      const contested = proposals.some((other) => other.row !== row && other.person === person)
      const candidates = offered(row)
      if (person && free.has(person) && !contested) {
        take(row, person, candidates)
        row.problems.push({ field: "name", code: "known_by_name", severity: "note" })
      } else if (!unattended) {
        known.set(row, { personId: null, candidates })
        const others = { list: candidates.slice(0, 3).map(({ label }) => label) }
        row.problems.push({ field: "name", code: "which_known", severity: "error", data: { others } })
      }
    }
  }
  return known
}

/**
 * Offers near names to the rows that would become new people, unless the row contradicts that person or the file `names` them too. The
 * row waits for the answer when the phone is the same or the character is easily mistaken. Otherwise it only warns, because in long
 * lists many people differ in one character.
 */
export function offerNear(
  known: Map<ParsedRow, Known>,
  people: readonly OfficePerson[],
  names: readonly string[],
  resolutions: Readonly<Record<string, string>>,
): void {
  const inFile = new Set(names.map(nameKey))
  const nearTo = nearNameFinder(people.filter(({ name }) => !inFile.has(nameKey(name))))
  const taken = new Set<string>()
  for (const [row, { personId, candidates: asked }] of known) {
    if (personId || asked) continue
    const { values } = row
    const near = nearTo(values.name).filter((person) => !taken.has(person.id) && nothingContradicts(values, person))
    if (near.length === 0) continue
    const isLikely = (person: OfficePerson): boolean =>
      hasSamePhone(values, person) || isMisspelling(person.name, values.name)
    const candidates = [...new Set([...near.filter(isLikely), ...near])].slice(0, OFFERED).map(candidate)
    const answer = resolutions[rowKey(row)]
    const chosen = near.find(({ id }) => id === answer)
    if (chosen) taken.add(chosen.id)
    const waits = near.some(isLikely)
    known.set(row, { personId: chosen?.id ?? null, candidates, ...(waits ? {} : { staysNew: true }) })
    if (chosen || answer === NEW_PERSON) continue
    const data = { others: { list: candidates.slice(0, 3).map(({ label }) => label) } }
    row.problems.push({
      field: "name",
      code: waits ? "which_near" : "near_name",
      severity: waits ? "error" : "warning",
      data,
    })
  }
}

/** The unit and post of a record that a row would replace, in every list that has the person. */
export const replacedDetails = (person: OfficePerson, row: PersonValues): FieldChange[] =>
  (["unit", "post"] as const)
    .filter((field) => differs(person[field], row[field]))
    .map((field) => ({ field, from: person[field], to: row[field] }))
