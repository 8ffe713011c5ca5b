import type { Judged } from "@/lib/core/imports/rules/judge"
import { keptWords } from "@/lib/core/imports/rules/kept-words"
import { saysAway } from "@/lib/core/names/rules/behind"
import { listing } from "@/lib/kernel/file-note"
import { listed as listedText } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { saysNone } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import type { ListedPerson, PersonValues } from "../../schema"
import type { FieldName } from "../../schema/fields"
import { hasLeftList, stillListed } from "../entry-kind"
import { type Imported, saidBy } from "./changes"
import type { PersonRow } from "./columns"
import type { Entry } from "./entry"
import type { NewGroup } from "./group-check"
import { type ImportSituation, type PersonWrite, type PlannedPerson, planPeople, settleRows } from "./plan"
import { findWithdrawn } from "./withdrawn"

/** `said`: what the file says of them (changes.ts). `listNumber`: null where theirs stays. `sortAs`: see `Entry`. */
export type PlaceWrite = PersonWrite &
  Pick<Entry, "sortAs"> & { readonly said: Imported; readonly listNumber: number | null }
/** `removed`: the ids of those who are taken off the list. */
export type EventWrites = {
  readonly people: readonly PlaceWrite[]
  readonly newGroups: readonly NewGroup[]
  readonly removed?: readonly string[]
}

const OF_COMING = /^(?:(?:是否|能否)(?:参[加会]|出席|与会)|(?:参会|出席)(?:情况|意向)|答复|回复)/u
const speaksOfLeave = (text: string): boolean =>
  saysAway(text) || /[请病事公]假|[代替]会|委托(?:出席|参[加会])/u.test(text)

/** A unit's receipt may serve as a list, which takes no answers. So a row is marked if it says that somebody does not come. */
function markAnswer({ row, values, isAway }: Entry): void {
  const column = row.kept.find(({ heading, text }) =>
    OF_COMING.test(heading)
      ? yesOrNo(text, "comes") === false || speaksOfLeave(text)
      : /^(?:是否请假|请假(?:事由|原因|理由))/u.test(heading) && !saysNone(text) && yesOrNo(text) !== false,
  )
  const text = column
    ? `${column.heading}：${column.text}`
    : values.remark !== "" && speaksOfLeave(values.remark) && values.remark
  if (text && !isAway) row.note(null, "answer_not_taken", "warning", { value: text.slice(0, 40) })
}

/**
 * What is added to the numbers of a file. A further list begins at 1 again, so it goes behind those whose numbers it would take, and
 * stays there when it is imported again.
 */
function offsetOf(people: readonly PlannedPerson[], { existing, imported }: ImportSituation, last: number): number {
  const known = people.find(({ write }) => write.listed)
  if (known?.write.listed) {
    const { id, listNumber } = known.write.listed
    const written = Number(imported.get(id)?.listNumber ?? listNumber)
    return known.entry.values.listNumber === listNumber ? 0 : Math.max(0, listNumber - written)
  }
  const placeOf = ({ groupName, listNumber }: PersonValues): string => `${listNumber} ${groupName}`
  const taken = new Set(existing.map(placeOf))
  return people.some(({ entry }) => taken.has(placeOf(entry.values))) ? last : 0
}

/** Whether an updated list would give somebody the number of a listed person whom it does not number, such as one who has cancelled. */
function takesUsedNumber(numbers: ReadonlyMap<PersonWrite, number>, existing: readonly ListedPerson[]): boolean {
  const numbered = new Set([...numbers.keys()].map(({ listed }) => listed?.id).filter(Boolean))
  if (numbered.size === 0) return false
  const listed = stillListed(existing).filter(({ listNumber }) => listNumber > 0)
  const restartsInGroups = new Set(listed.map(({ listNumber }) => listNumber)).size < listed.length
  const placeOf = (number: number, group: string): string => `${number} ${restartsInGroups ? group : ""}`
  const used = new Set(
    listed.filter(({ id }) => !numbered.has(id)).map(({ listNumber, groupName }) => placeOf(listNumber, groupName)),
  )
  return [...numbers].some(
    ([write, number]) => number !== write.listed?.listNumber && used.has(placeOf(number, write.values.groupName)),
  )
}

/** The file has emptied the cell of an entered answer, which stays. Such a file does not count as the last, so the next asks again. */
const isLeftFilled = (
  { listed, values, changes }: PersonWrite,
  field: FieldName,
  { entered }: ImportSituation,
): boolean =>
  values[field] === "" &&
  entered?.get(listed?.id ?? "")?.[field] !== undefined &&
  changes.every((change) => change.field !== field)

/** Those who had left the list, and whom the file puts back. */
export const returningIn = (writes: readonly PersonWrite[]): ListedPerson[] =>
  writes.flatMap(({ listed }) => (listed && hasLeftList(listed) ? [listed] : []))

/**
 * Settles the rows of an event's list. Another number in the list is no change of the person, and is counted apart.
 * `withdrawn`: the listed people whom the `gone` rows mean. `addChanges` gets the people in the order of the writes, and may add to what is shown.
 */
export function planEventPeople(
  entries: readonly Entry[],
  situation: ImportSituation,
  gone: readonly PersonRow[] = [],
  addChanges?: (people: readonly PlannedPerson[]) => void,
): Judged<EventWrites> & { readonly withdrawn: readonly ListedPerson[] } {
  for (const { kept, furtherPhones } of entries)
    if (furtherPhones.length > 0)
      kept.push({ heading: keptWords().furtherPhones, text: listedText(furtherPhones, officeLocale()) })
  for (const entry of entries) markAnswer(entry)
  const { people, newGroups, missing } = planPeople(entries, situation)
  addChanges?.(people)
  let last = situation.existing.reduce((highest, { listNumber }) => Math.max(highest, listNumber), 0)
  const offset = offsetOf(people, situation, last)
  const numbered = people.filter(({ entry }) => entry.given.has("listNumber"))
  const numbers = new Map(numbered.map(({ entry, write }) => [write, entry.values.listNumber + offset]))
  if (takesUsedNumber(numbers, situation.existing)) numbers.clear()
  for (const number of numbers.values()) last = Math.max(last, number)
  const isAppended = offset > 0 && [...numbers.keys()].some(({ listed, speaker }) => !listed && !speaker)
  const ignoresColumn = numbers.size === 0 && numbered.some(({ entry }) => entry.row.hasColumn("listNumber"))
  const writes = people.map(({ entry: { values, given, sortAs }, write }): PlaceWrite => {
    const own = Math.min(numbers.get(write) ?? write.listed?.listNumber ?? ++last, 99_999)
    return {
      said: saidBy(values, new Set([...given].filter((field) => !isLeftFilled(write, field, situation)))),
      listNumber: own === write.listed?.listNumber ? null : own,
      ...(sortAs && { sortAs }),
      ...write,
    }
  })
  const renumbered = writes.filter(
    ({ listed, listNumber, keptColumns }, at) =>
      listed && !hasLeftList(listed) && listNumber !== null && people[at]?.shown.length === 0 && !keptColumns,
  ).length
  const matched = writes.map(({ listed }) => listed)
  const withdrawn = findWithdrawn(gone, situation.existing, entries, matched)
  return {
    withdrawn,
    writes: { people: writes, newGroups },
    others: settleRows(people, ({ listed, speaker }) => (listed ? hasLeftList(listed) : !speaker)) + renumbered,
    notes: [
      ...listing(
        "people_new_groups",
        newGroups.map(({ name }) => name),
      ),
      ...listing(
        "people_missing",
        missing.filter((person) => !withdrawn.includes(person)).map(({ name }) => name),
      ),
      ...listing(
        "people_returning",
        returningIn(writes).map(({ name }) => name),
      ),
      ...(isAppended ? [{ code: "people_appended", data: { offset } }] : []),
      ...(ignoresColumn ? [{ code: "people_numbers_kept" }] : []),
      ...(renumbered > 0 ? [{ code: "people_renumbered", data: { count: renumbered } }] : []),
    ],
  }
}
