import { groupedBy } from "@/lib/kernel/grouped"
import { type Candidate, hasErrors, rowKey } from "@/lib/kernel/sheets/import"
import type { ListedPerson } from "../../schema"
import type { Imported } from "./changes"
import type { ParsedRow } from "./row"

export const NEW_PERSON = "new"
export type Matches = {
  matched: Map<ParsedRow, ListedPerson>
  candidates: Map<ParsedRow, Candidate[]>
}

const identity = (name: string, category: string, groupName: string, unit: string): string =>
  [name, category, groupName !== "" ? `g:${groupName}` : `u:${unit}`].join("\n")

const candidate = (person: ListedPerson): Candidate => ({
  id: person.id,
  label: [person.name, person.groupName || person.unit, person.post, person.phone].filter(Boolean).join(" · "),
})

/**
 * Matches rows to people on the event's list. A match is certain when the user chose it, when phone and name are equal,
 * or when name, category and group (or unit) are equal for exactly one row and one person, as they are or as the last
 * import had them before they were corrected by hand. If somebody may match
 * without proof, the row asks (`which_person`). People are never merged by guess.
 */
export function matchRows(
  rows: readonly ParsedRow[],
  existing: readonly ListedPerson[],
  imported: ReadonlyMap<string, Imported>,
  resolutions: Readonly<Record<string, string>>,
): Matches {
  const sound = rows.filter((row) => !hasErrors(row.problems))
  const free = new Map(existing.map((person) => [person.id, person]))
  const matched = new Map<ParsedRow, ListedPerson>()
  const candidates = new Map<ParsedRow, Candidate[]>()
  const open = new Set(sound)
  const settle = (row: ParsedRow, person: ListedPerson | null) => {
    open.delete(row)
    if (!person) return
    matched.set(row, person)
    free.delete(person.id)
  }

  for (const row of sound) {
    const word = resolutions[rowKey(row)]
    const person = word === undefined ? undefined : free.get(word)
    if (word === NEW_PERSON) settle(row, null)
    else if (person) settle(row, person)
  }

  const byPhoneAndName = groupedBy(free.values(), (p) => `${p.phone}\n${p.name}`)
  for (const row of [...open]) {
    if (row.values.phone === "") continue
    const [person, second] = byPhoneAndName.get(`${row.values.phone}\n${row.values.name}`) ?? []
    if (person && !second && free.has(person.id)) settle(row, person)
  }

  // Must be unique among all people, not only among those not matched yet.
  const asked = groupedBy(sound, ({ values: v }) => identity(v.name, v.category, v.groupName, v.unit))
  const asTheyAre = (p: ListedPerson): string => identity(p.name, p.category, p.groupName, p.unit)
  const asImported = (p: ListedPerson): string => {
    const { name, category = p.category, groupName = "", unit = "" } = imported.get(p.id) ?? {}
    return name === undefined ? asTheyAre(p) : identity(name, category, groupName, unit)
  }
  for (const people of [groupedBy(existing, asTheyAre), groupedBy(existing, asImported)])
    for (const [key, sameRows] of asked) {
      const same = people.get(key) ?? []
      const row = sameRows[0]
      const person = same[0]
      if (!row || !person || sameRows.length > 1 || same.length > 1) continue
      if (open.has(row) && free.has(person.id)) settle(row, person)
    }

  const byName = groupedBy(free.values(), (p) => p.name)
  const byPhone = groupedBy(free.values(), (p) => p.phone)
  for (const row of open) {
    const { name, phone, groupName, unit, category } = row.values
    const sameName = byName.get(name) ?? []
    const sameNumber = (p: ListedPerson): boolean =>
      row.cells.listNumber !== undefined && p.listNumber === row.values.listNumber && p.groupName === groupName
    // A bare name says nothing of the category either.
    const sameCategory = (p: ListedPerson): boolean => p.category === category || !row.given.has("category")
    const namesakes = sameName.filter((p) => sameCategory(p) && (sameGroupOrUnit(p, groupName, unit) || sameNumber(p)))
    const samePhone = phone === "" ? [] : (byPhone.get(phone) ?? [])
    const possible = [...new Set([...namesakes, ...samePhone])]
    if (possible.length === 0) {
      const other = sameName[0]
      if (other)
        row.problems.push({
          field: "name",
          code: "namesake",
          severity: "warning",
          data: { other: candidate(other).label },
        })
      continue
    }
    candidates.set(row, possible.slice(0, 8).map(candidate))
    const field = namesakes.length > 0 ? "name" : "phone"
    const others = { list: possible.slice(0, 3).map((p) => candidate(p).label) }
    row.problems.push({ field, code: "which_person", severity: "error", data: { others } })
  }
  return { matched, candidates }
}

const sameGroupOrUnit = (person: ListedPerson, groupName: string, unit: string): boolean =>
  groupName !== "" || person.groupName !== ""
    ? groupName === "" || person.groupName === groupName
    : unit === "" || person.unit === "" || person.unit === unit
