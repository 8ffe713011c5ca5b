import { joinKept, updateKept } from "@/lib/core/imports/rules/kept"
import type { UnitNames } from "@/lib/core/imports/rules/kinds/units"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Change } from "@/lib/core/imports/schema/preview"
import { isAlphabetic } from "@/lib/core/names/rules/latin-names"
import { chooseSpelling, comparePeople } from "@/lib/core/names/rules/same-person"
import { groupedBy } from "@/lib/kernel/grouped"
import type { GroupRow, ListedPerson, PersonValues } from "../../schema"
import { type FieldName, PERSON_FIELDS } from "../../schema/fields"
import type { EnteredAnswers } from "../../schema/origins"
import { stillListed } from "../entry-kind"
import { keepDuties, keepUnit, markUnlisted, showTaken, withoutPlaces } from "./beside"
import { changesOf, type FieldChange, type Imported, shownValue, takesFromFile } from "./changes"
import { BESIDE_NAME, type Entry } from "./entry"
import { checkGroups, type NewGroup } from "./group-check"
import { matchKnown, type OfficePerson } from "./known"
import { matchListed } from "./match"
import { fillMerged } from "./merged"
import { matchPlaceholders } from "./placeholder-rows"
import type { UnitContact } from "./placeholder-text"
import { keepPost, takeBothPosts } from "./role"
import { matchSpeakers } from "./speakers"
import { partKnownUnits, replacesUnit } from "./unit-and-post"
import { checkWithinFile } from "./within-file"

/** What a file of people is compared with. */
export type ImportSituation = {
  /** Whose list it is. The directory's own has nobody `existing`, and no roles beside the posts. */
  readonly of: "event" | "body" | "directory"
  /** The file lists a body's next term, and `existing` the one that ends. */
  readonly isNewTerm?: boolean
  /** A row that is proven to repeat a person adds to their first row, instead of being an error. */
  readonly joinsDoubles?: boolean
  /** A guest list, whose rows often have nothing but a name. */
  readonly trustsNames?: boolean
  /** As the list declares them. */
  readonly words: string
  readonly existing: readonly ListedPerson[]
  /** What the newest imported list said, by the ids of `existing`. */
  readonly imported: ReadonlyMap<string, Imported>
  readonly entered?: EnteredAnswers
  /** The ids of substitutes and guests, whom no file is expected to name. */
  readonly substitutes?: ReadonlySet<string>
  /** Those whom only the programme names. They are not among `existing`, and a row with their name takes their place. */
  readonly speakers?: readonly ListedPerson[]
  readonly groups: readonly GroupRow[]
  /** People of the directory who are not on this list, and have a name, a near name, an address or a number of the file. Oldest first. */
  readonly officePeople: readonly OfficePerson[]
  readonly units: UnitNames
  /** The number of the person whom a name with one of their further numbers means. */
  readonly ownPhoneOf: (row: PersonValues) => string
  /** People (personId) whose own details belong to other events too, and may not be written here. */
  readonly readOnly: ReadonlySet<string>
  /** By personId: of the place on an event's list, or else of the person. */
  readonly keptColumns: ReadonlyMap<string, KeptColumns>
  /** The characters of a text that the print fonts lack. */
  readonly missingGlyphs: (text: string) => readonly string[]
}

/** What is written of one person. `personId`: the office knows them. `kept`: their own details stay. `keptColumns`: null unless they change. */
export type PersonWrite = {
  readonly listed: ListedPerson | null
  readonly personId: string | null
  readonly values: PersonValues
  readonly kept: boolean
  readonly changes: readonly FieldChange[]
  readonly keptColumns: KeptColumns | null
  readonly placeholder?: UnitContact
  /** The entry of the programme's speaker who becomes this attendee. */
  readonly speaker?: Pick<ListedPerson, "id" | "personId">
}
/** `shown`: the changes in the preview, to which a list adds its own. */
export type PlannedPerson = { readonly entry: Entry; readonly write: PersonWrite; readonly shown: Change[] }

/** `missing`: people on the list, in a category of this file, whom it does not name. They are never deleted. */
type PlannedPeople = { people: PlannedPerson[]; newGroups: NewGroup[]; missing: ListedPerson[] }

const isOwn = (field: FieldName): boolean => PERSON_FIELDS.some((name) => name === field)

function readAsOffice(entries: readonly Entry[], situation: ImportSituation): void {
  const { of, existing, officePeople, units } = situation
  fillMerged(entries, { asked: of === "directory" ? "unit" : "groupName", stored: [...existing, ...officePeople] })
  const stored = new Set([...existing, ...officePeople].map(({ unit }) => unit))
  for (const { row, values, placeholder } of entries) {
    const isNew = values.unit !== "" && !stored.has(values.unit)
    const unit = isNew ? units.meant(values.unit, (doubt) => row.ask("unit", doubt, values.unit)) : undefined
    if (unit !== undefined && unit !== values.unit) row.show("unit", [unit])
    values.unit = unit ?? values.unit
    if (placeholder) values.name = values.unit
    values.phone = situation.ownPhoneOf(values)
    for (const char of situation.missingGlyphs(values.name)) row.note("name", "rare_character", "warning", { char })
  }
}

/** The post that a row must not replace by a role. One that an event's own list has set may be changed by that list. */
function postToKeep({ of, imported }: ImportSituation, listed?: ListedPerson, record?: OfficePerson): string {
  const isFromList = of === "event" && listed !== undefined && imported.get(listed.id)?.post === listed.post
  return isFromList ? "" : ((listed ?? record)?.post ?? "")
}

/** What a row changes of somebody whom it takes from the directory. An empty cell changes nothing. */
const renewed = (person: OfficePerson, values: PersonValues, clearsUnit: boolean): FieldChange[] =>
  PERSON_FIELDS.map((field) => ({ field, from: person[field] ?? "", to: values[field] ?? "" })).filter(
    ({ field, from, to }) => (to !== "" || (clearsUnit && field === "unit")) && to !== from,
  )

/** A misspelt or reordered name does not rename a person of the directory. A married name does. */
function keepsName(known: OfficePerson, values: PersonValues): boolean {
  const { name, verdict } = comparePeople(known, values)
  return name === "differs" && !(verdict === "renamed" && isAlphabetic(values.name))
}

type Found = {
  readonly entry: Entry
  readonly listed?: ListedPerson
  readonly known?: OfficePerson
  readonly speaker?: ListedPerson
}

function planPerson({ entry, listed, known, speaker }: Found, situation: ImportSituation): PlannedPerson {
  const { of, words, imported, readOnly } = situation
  const personId = listed?.personId ?? known?.id ?? null
  const kept = readOnly.has(personId ?? "")
  const mayWrite = ({ field }: FieldChange): boolean => !kept || !isOwn(field)
  const stored = listed ?? known
  if (stored) entry.values.name = chooseSpelling(stored.name, entry.values.name, entry.values.name)
  if (stored && stored.email.toLowerCase() === entry.values.email.toLowerCase()) entry.values.email = stored.email
  const values = known && keepsName(known, entry.values) ? { ...entry.values, name: known.name } : entry.values
  const entered = situation.entered?.get(listed?.id ?? "") ?? {}
  const differing = listed
    ? changesOf(
        listed,
        entry,
        imported.get(listed.id) ?? {},
        entered,
        (change) => mayWrite(change) && takesFromFile(entry, listed, change, words, entered[change.field]),
      )
    : known
      ? renewed(known, values, replacesUnit(entry, known))
      : []
  const changes = differing.filter(mayWrite)
  const columns = updateKept(situation.keptColumns.get(personId ?? "") ?? [], joinKept(entry.row.kept, entry.kept))
  const keepsColumns = columns.changes.length > 0 && (of === "event" || !kept)
  if (changes.length < differing.length || (columns.changes.length > 0 && !keepsColumns))
    entry.row.note("name", "details_kept", "warning")
  else
    for (const { heading, text } of entry.kept)
      if (heading === BESIDE_NAME) entry.row.note("name", "part_kept", "note", { heading, text })
  if (
    known &&
    of !== "directory" &&
    changes.some(({ field, from }) => from !== "" && (field === "unit" || field === "post"))
  )
    entry.row.note("name", "directory_changes", "warning")
  if (speaker) entry.row.note("name", "speaker_attends", "note")
  const shown = changes.map(
    ({ field, from, to }): Change => ({
      label: { word: `${words}.${field}` },
      from: shownValue(field, from),
      to: shownValue(field, to),
    }),
  )
  const isStored = listed !== undefined || (known !== undefined && of !== "event")
  return {
    entry,
    write: {
      listed: listed ?? null,
      personId,
      values,
      kept,
      changes,
      keptColumns: keepsColumns ? columns.kept : null,
      ...(entry.placeholder && { placeholder: entry.placeholder }),
      ...(speaker && { speaker }),
    },
    shown: keepsColumns && isStored ? [...shown, ...columns.changes] : shown,
  }
}

/** Finds the person of each entry, and what the file changes of them. Entries of rows that are stopped are left out. */
export function planPeople(all: readonly Entry[], situation: ImportSituation): PlannedPeople {
  const entries = withoutPlaces(all)
  markUnlisted(entries)
  const { of, existing, imported, officePeople } = situation
  const sound = (): Entry[] => entries.filter(({ row, isProvenDouble }) => !row.isStopped && !isProvenDouble)
  const named = (): Entry[] => sound().filter(({ placeholder }) => !placeholder)
  takeBothPosts(entries, of)
  if (of !== "event") keepDuties(entries, of === "body")
  showTaken(entries)
  readAsOffice(entries, situation)
  const newGroups = checkGroups(entries, situation.groups)
  checkWithinFile(entries, situation.joinsDoubles)
  partKnownUnits(entries, [...existing, ...officePeople])
  const matched = new Map([
    ...matchListed(named(), existing, imported, of === "body", situation.isNewTerm, situation.trustsNames),
    ...matchPlaceholders(sound(), existing, imported),
  ])
  const names = entries.map(({ values }) => values.name)
  const newcomers = named().filter((entry) => !matched.has(entry))
  const records = matchKnown(newcomers, officePeople, names)
  const speakers = matchSpeakers(newcomers, situation.speakers ?? [])
  const found = sound().map((entry): Found => {
    const speaker = speakers.get(entry)
    const known = records.get(entry) ?? (speaker && { ...speaker, id: speaker.personId, member: false })
    return { entry, listed: matched.get(entry), known, speaker }
  })
  const units = new Set(entries.map(({ values }) => values.unit))
  for (const { entry, listed, known } of found) {
    keepUnit(entry, (listed ?? known)?.unit ?? "", units)
    if (of !== "directory") keepPost(entry, postToKeep(situation, listed, known), of === "body")
    // A list of names changes neither the category nor the number of a guest.
    if (situation.trustsNames && listed && situation.substitutes?.has(listed.id) && !entry.row.values.category) {
      entry.values.category = listed.category
      entry.given.delete("category")
      if (!entry.row.hasColumn("listNumber")) entry.given.delete("listNumber")
    }
    if (listed && replacesUnit(entry, listed)) entry.given.add("unit")
  }
  const people = found.map((each) => planPerson(each, situation))
  const moving = people.filter(({ write }) => !write.listed || write.changes.length > 0)
  const used = new Set(moving.map(({ write }) => write.values.groupName))
  const spoken = new Set(entries.map(({ values }) => values.category))
  const inFile = new Set([...matched.values()])
  // A person whose row is stopped is not missing.
  const stopped = new Set(entries.filter(({ row }) => row.isStopped).map(({ values }) => values.name))
  return {
    people,
    newGroups: newGroups.filter(({ name }) => used.has(name)),
    missing: stillListed(existing).filter(
      (person) =>
        spoken.has(person.category) &&
        !inFile.has(person) &&
        !stopped.has(person.name) &&
        !situation.substitutes?.has(person.id),
    ),
  }
}

/** Gives each row its verdict. Returns how many people are written beside the first of their row. */
export function settleRows(people: readonly PlannedPerson[], isNew: (write: PersonWrite) => boolean): number {
  let others = 0
  for (const [row, own] of groupedBy(people, ({ entry }) => entry.row)) {
    const written = own.filter(({ write, shown }) => isNew(write) || write.speaker || shown.length > 0)
    const status = own.some(({ write }) => isNew(write)) ? "create" : written.length > 0 ? "update" : "unchanged"
    row.settle(
      status,
      own.flatMap(({ shown }) => shown),
    )
    others += Math.max(0, written.length - 1)
  }
  return others
}
