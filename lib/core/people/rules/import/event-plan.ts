import type { Judged } from "@/lib/core/imports/rules/judge"
import { enumerated } from "@/lib/kernel/listed"
import { type Imported, saidBy } from "./changes"
import type { Entry } from "./entry"
import type { NewGroup } from "./group-check"
import { type ImportSituation, listing, type PersonWrite, planPeople, settleRows } from "./plan"

/** `said`: what the file says of them (changes.ts). `listNumber`: null where theirs stays. */
export type PlaceWrite = PersonWrite & { readonly said: Imported; readonly listNumber: number | null }
export type EventWrites = { readonly people: readonly PlaceWrite[]; readonly newGroups: readonly NewGroup[] }

/** Under this heading a place on the list keeps the numbers beside the person's own. */
const FURTHER_PHONES = "其他电话"

/** Settles the rows of an event's list. Another number in the list is no change of the person, and is counted apart. */
export function planEventPeople(entries: readonly Entry[], situation: ImportSituation): Judged<EventWrites> {
  for (const { kept, furtherPhones } of entries)
    if (furtherPhones.length > 0) kept.push({ heading: FURTHER_PHONES, text: enumerated(furtherPhones) })
  const { people, newGroups, missing } = planPeople(entries, situation)
  let last = situation.existing.reduce((highest, { listNumber }) => Math.max(highest, listNumber), 0)
  const writes = people.map(({ entry: { values, given }, write }): PlaceWrite => {
    const own = given.has("listNumber") ? values.listNumber : (write.listed?.listNumber ?? Math.min(++last, 99_999))
    return { ...write, said: saidBy(values, given), listNumber: own === write.listed?.listNumber ? null : own }
  })
  const renumbered = writes.filter(
    ({ listed, listNumber, changes, keptColumns }) =>
      listed && listNumber !== null && changes.length === 0 && !keptColumns,
  ).length
  return {
    writes: { people: writes, newGroups },
    others: settleRows(people, ({ listed }) => listed === null) + renumbered,
    notes: [
      ...listing(
        "people_new_groups",
        newGroups.map(({ name }) => name),
      ),
      ...listing(
        "people_missing",
        missing.map(({ name }) => name),
      ),
      ...(renumbered > 0 ? [{ code: "people_renumbered", data: { count: renumbered } }] : []),
    ],
  }
}
