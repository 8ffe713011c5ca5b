import { writtenIn } from "@/lib/core/imports/rules/row"
import { groupedBy } from "@/lib/kernel/grouped"
import type { ListedPerson } from "../../schema"
import type { Imported } from "./changes"
import type { PersonRow } from "./columns"
import { type Entry, entriesOf, isLine } from "./entry"
import { isStandInName } from "./party"
import { expandUnit, isPendingName, type PlaceRequest, readPlaceCount, readPlaceRequest } from "./placeholder-text"

export const COUNT_HEADING =
  /^(?:(?:参会|参加|出席|列席|分配)?(?:人数|名额)(?:[(（][人名个][)）])?|(?:number of )?places|(?:head ?)?count)$/iu
export const CONTACT_HEADING = /^(?:联系人|联络[员人]|contact(?: person)?)$/iu

const keptUnder = ({ kept }: PersonRow, pattern: RegExp): string | undefined =>
  kept.find(({ heading }) => pattern.test(heading))?.text

/** True for a name such as "Harlow Bank guest 2" beside that organisation. */
function isGuestOfUnit(name: string, unit: string): boolean {
  const rest = name.slice(unit.length).trim()
  return unit !== "" && rest !== "" && name.toLowerCase().startsWith(`${unit.toLowerCase()} `) && isStandInName(rest)
}

/** The places that a row asks for: in its name, or by a unit beside 待定 or beside no name. */
function requestIn({ row, values }: Entry, mayBeBlank: boolean, units: readonly string[]): PlaceRequest | null {
  const written = isStandInName(values.name) ? values.name : writtenIn(row, "name")
  const isMarked = row.line.problems?.some(({ code }) => code === "place_held") === true
  // Without an organisation, the place is held for the table that the row names.
  const unit = row.values.unit?.[0] || (isStandInName(written) && row.values.tableName) || ""
  if (isMarked) return readPlaceRequest(written, true, units)
  if (unit === "" && isLine(row)) return null
  const isBlank = written === "" && mayBeBlank && !row.values.sex && !row.values.familyName && !row.values.givenName
  return written !== "" || isBlank ? readPlaceFields(written, unit) : null
}

/** Reads the name and the unit of a form or a row. Null if they are those of a person. */
export function readPlaceFields(name: string, unit: string): PlaceRequest | null {
  if (unit === "") return readPlaceRequest(name)
  if (name === "" || name === unit || isPendingName(name) || isStandInName(name) || isGuestOfUnit(name, unit)) {
    const contact = { name: "", phone: "", email: "" }
    const request = readPlaceRequest(unit, true)
    return request?.isExplicit ? request : { unit, post: "", count: 1, contact, remark: "", isExplicit: true }
  }
  const request = readPlaceRequest(name.startsWith(unit) ? name : `${unit} ${name}`)
  return request?.unit === unit ? request : null
}

/** `entriesOf` with one entry for each place that a unit holds. `units`: those of the directory. */
export function entriesWithPlaceholders(
  rows: readonly PersonRow[],
  usual: Parameters<typeof entriesOf>[1],
  units: readonly string[],
): Entry[] {
  return entriesOf(rows, usual).flatMap((entry) => {
    const { row, values } = entry
    // Deputies are elected, so a blank name among them is an omission.
    const request = requestIn(entry, usual.assembly !== "congress" || values.category !== "DEPUTY", units)
    if (!request || entry.isAway) return [entry]
    // A cell with commas has given several entries, of which the first stands for the row.
    if (row.problems.some(({ code, field }) => code === "place_held" && field === null)) return []
    row.problems.splice(0, row.problems.length, ...row.problems.filter(({ field }) => field !== "name"))
    row.note(null, "place_held", "note")
    const meant = expandUnit(request.unit, units, request.except)
    if (meant.length === 0) row.note("name", "units_unknown", "error", { value: request.unit })
    const value = keptUnder(row, COUNT_HEADING)
    const count = value === undefined ? request.count : readPlaceCount(value)
    if (count === null) row.note("name", "place_count_unread", "error", { value: value ?? "" })
    const names = meant.flatMap((unit) => Array<string>(count ?? 1).fill(unit))
    row.show("name", names)
    const contact = {
      name: request.contact.name || (keptUnder(row, CONTACT_HEADING) ?? ""),
      phone: request.contact.phone || values.phone,
      email: request.contact.email || values.email,
    }
    const own = { post: request.post || values.post, remark: values.remark || request.remark, phone: "", email: "" }
    return (names.length > 0 ? names : [request.unit]).map(
      (unit, at): Entry => ({
        ...entry,
        values: { ...values, ...own, name: unit, unit, rank: at === 0 ? values.rank : null },
        given: new Set([...entry.given, "name", "unit"]),
        kept: [],
        placeholder: contact,
      }),
    )
  })
}

/** Pairs placeholders with the places that their unit has already, also where a name was given since. Those stay as they are. */
export function matchPlaceholders(
  entries: readonly Entry[],
  existing: readonly ListedPerson[],
  imported: ReadonlyMap<string, Imported>,
): Map<Entry, ListedPerson> {
  const places = groupedBy(existing, ({ id, name }) => imported.get(id)?.name ?? name)
  const matched = new Map<Entry, ListedPerson>()
  for (const entry of entries.filter(({ placeholder }) => placeholder)) {
    const listed = places.get(entry.values.unit)?.shift()
    if (!listed) continue
    entry.given.clear()
    matched.set(entry, listed)
  }
  return matched
}
