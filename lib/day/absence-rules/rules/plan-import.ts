import { yesOrNoWord } from "@/lib/core/imports/rules/doubts"
import { joinKept, updateKept } from "@/lib/core/imports/rules/kept"
import { type KnownPerson, PersonNames } from "@/lib/core/imports/rules/persons"
import { keptOfPerson } from "@/lib/core/imports/rules/stored"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Change, Shown } from "@/lib/core/imports/schema/preview"
import { nameKey, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { groupedBy } from "@/lib/kernel/grouped"
import { pick } from "@/lib/kernel/pick"
import { assuming, DESCRIBES } from "./namesakes"
import type { RowRecord } from "./read-records"

/** What a file says of a record, beside whose it is and of which meeting. */
const STATED = ["category", "standing", "approved", "reason", "askedOn"] as const
type Stated = Record<"category" | "standing" | "reason" | "askedOn", string> & {
  approved: boolean
  keptColumns: KeptColumns
}
type Key = Record<"personId" | "date" | "meeting", string>
type Written = Key & Stated & { assumed: string[]; unused: string[] }

/** `isOwn`: it was entered in this event. Those of other events are the ones that the user may read. */
type StoredRecord = Key & Stated & { readonly id: string; readonly isOwn: boolean }
export type RecordWrites = { readonly creates: Written[]; readonly updates: (Written & { id: string })[] }

const keyOf = ({ personId, date, meeting }: Key): string => [personId, date, meeting].join("\n")

/** `known`: what the list has of them, by the fields of a file. */
type Listed = KnownPerson & { readonly known?: Parameters<typeof keptOfPerson>[1] }

/** Turns the names of a file into the ids of these people. Two people of the file never become one of the list. */
export function matchedTo(people: readonly Listed[], all: readonly RowRecord[]): RowRecord[] {
  const names = new PersonNames(people, [], true)
  const listed = groupedBy(people, ({ name }) => nameKey(name))
  const inFile = groupedBy(all, ({ person }) => person)
  const namesakes = groupedBy(inFile.keys(), nameKey)
  const takenBy = new Map<string, string>()
  return [...inFile].flatMap(([written, own]) => {
    const { name, annotation } = splitAnnotation(written)
    const places = [
      ...new Set([...own.flatMap(({ traits }) => [traits.unit, traits.group]), ...annotation.split("，")]),
    ]
    const belongs = places.filter((place) => place !== "" && !DESCRIBES.test(place))
    // The only bearer of a name is meant, whatever unit the file gives. That is said, and not asked of each.
    const [bearer, other] = listed.get(nameKey(name)) ?? []
    const only = !other && namesakes.get(nameKey(name))?.length === 1 ? bearer : undefined
    return own.flatMap((record) => {
      const { row } = record
      const person = only ?? names.find(row, "name", { name: written, belongs })
      if (person === null) row.note("name", "attendance_not_listed", "error", { name: written })
      if (!person) return []
      const before = takenBy.get(person.id) ?? written
      if (before !== written && nameKey(before) === nameKey(written))
        return row.note("name", "attendance_namesakes", "error", { name }) ?? []
      takenBy.set(person.id, written)
      const fits = belongs.some((place) => person.belongs.some((theirs) => theirs.startsWith(place)))
      const keptColumns = keptOfPerson(row, {
        unit: person.belongs,
        group: person.belongs,
        sex: [],
        number: [],
        ...person.known,
      })
      return {
        ...(belongs.length > 0 && !fits ? assuming(record, "unitDiffers") : record),
        person: person.id,
        keptColumns,
      }
    })
  })
}

/** A reason without the remarks that were added to it, which are compared as kept columns. */
const ownWords = ({ reason, keptColumns }: Stated): string =>
  keptColumns.reduce((rest, { text }) => rest.replaceAll(text, ""), reason).replace(/\s/g, "")

function shownOf(field: (typeof STATED)[number], record: Stated): Shown {
  if (field === "approved") return yesOrNoWord(record.approved)
  return field === "category" || field === "standing"
    ? { word: `absenceRules.${field}.${record[field]}` }
    : record[field]
}

/** Settles the rows of matched records. A record replaces the one that this event has for the same day and meeting. */
export function planRecords(all: readonly RowRecord[], stored: readonly StoredRecord[], today: string): RecordWrites {
  const known = groupedBy(stored, keyOf)
  const writes: RecordWrites = { creates: [], updates: [] }
  const planned = new Map<string, number>()
  for (const [row, records] of groupedBy(all, (record) => record.row)) {
    for (const { person: personId, date, meeting } of records) {
      const other = planned.get(keyOf({ personId, date, meeting }))
      if (date > today) row.note("date", "day_ahead", "error", { value: date })
      if (other !== undefined) row.note("name", "attendance_person_twice", "error", { other })
    }
    if (row.isStopped) continue
    const changes: Change[] = []
    let isNew = false
    for (const record of records) {
      const named = { personId: record.person, date: record.date, meeting: record.meeting }
      planned.set(keyOf(named), row.number)
      // A record that came in before its meeting was scheduled has only its part of the day for a name.
      const part = row.values.meeting ?? `（${row.values.period ?? row.values.date?.period}）`
      const unnamed = { ...named, meeting: part }
      const key =
        /[上下]午）?$|晚上）?$/u.test(part) && !known.has(keyOf(named)) && known.has(keyOf(unnamed)) ? unnamed : named
      const same = known.get(keyOf(key)) ?? []
      const own = same.find(({ isOwn }) => isOwn)
      const kept = updateKept(own?.keptColumns ?? [], joinKept(row.kept, record.keptColumns ?? []))
      const notes = { assumed: [...record.assumed], unused: [...record.unused] }
      const written = { ...key, ...pick(record, STATED), ...notes, keptColumns: kept.kept }
      if (own) {
        const isChanged = (field: (typeof STATED)[number]): boolean =>
          field === "reason" ? ownWords(own) !== ownWords(written) : own[field] !== written[field]
        const differing = STATED.filter(isChanged).map((field) => ({
          label: { word: `absenceRules.fields.${field}` },
          from: shownOf(field, own),
          to: shownOf(field, written),
        }))
        if (differing.length + kept.changes.length > 0) writes.updates.push({ ...written, id: own.id })
        changes.push(...differing, ...kept.changes)
      } else if (same.length > 0) row.note(null, "attendance_known_elsewhere", "warning")
      else {
        writes.creates.push(written)
        isNew = true
      }
    }
    row.settle(isNew ? "create" : changes.length > 0 ? "update" : "unchanged", changes)
  }
  return writes
}
