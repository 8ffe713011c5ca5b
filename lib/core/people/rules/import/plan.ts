import { nameKey } from "@/lib/core/names/rules/normalise"
import type { SheetChoice } from "@/lib/kernel/sheets/import"
import { type FieldChange, hasErrors, isTaken, type PreviewRow } from "@/lib/kernel/sheets/import"
import { type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { CATEGORIES, type Category, type GroupRow, type ListedPerson, type PersonValues } from "../../schema"
import { type FieldName, PERSON_FIELDS } from "../../schema/fields"
import { groupKey } from "../groups"
import { categoryIn } from "./category"
import { changesOf, type Imported } from "./changes"
import { filledBy } from "./fields"
import { checkGroups, type NewGroup } from "./group-check"
import { matchKnown, type OfficePerson, offerNear, replacedDetails } from "./known"
import { matchRows, NEW_PERSON } from "./match"
import { isByLines, recordsIn } from "./records"
import { keepPost } from "./role"
import { givenFields, type ParsedRow, type ParsedSheet, parseRow } from "./row"
import type { PersonRecord } from "./sheet-people"
import { partKnownUnits } from "./unit-and-post"
import { checkWithinFile } from "./within-file"

export type PlannedCreate = {
  row: ParsedRow
  values: PersonValues
  /** Known to the office from other events. */
  personId: string | null
  /** The person's own details stay as they are (ImportSituation.kept). */
  kept: boolean
}
type PlannedUpdate = { row: ParsedRow; person: ListedPerson; changes: FieldChange[] }
/** What is kept of a file: what it says of a person on the list (rules/import/changes.ts). */
type Said = { person: ListedPerson; row: ParsedRow }

/** Everything an import would do. */
export type ImportPlan = {
  rows: PreviewRow[]
  create: PlannedCreate[]
  update: PlannedUpdate[]
  said: Said[]
  /** How many fields entered by hand stay although the file differs. */
  handKept: number
  /** People for whom only the list number changes. */
  renumber: { person: ListedPerson; listNumber: number }[]
  unchanged: number
  errors: number
  newGroups: NewGroup[]
  /** People on the list, in a category of this file, who are missing in the file. They are reported, never deleted. */
  missing: ListedPerson[]
}

export type ImportSituation = {
  existing: readonly ListedPerson[]
  /** What the newest imported list said, by participation id. */
  imported: ReadonlyMap<string, Imported>
  groups: readonly GroupRow[]
  /** People of the directory who are not on this list, and have a name of the file or a near one. Oldest first. */
  officePeople: readonly OfficePerson[]
  /** The names of units by their other names. */
  units?: ReadonlyMap<string, string>
  /** The number of the person whom a name with one of their further numbers means. */
  ownPhoneOf?: (row: PersonValues) => string
  /** Whose list it is, where people have roles beside their posts (role.ts). */
  rolesIn?: "body" | "event"
  /** Nobody sees a preview, so a row that cannot be matched for certain is a new person instead of a question. */
  unattended?: boolean
  /** The fields that this list keeps, where those are not all. Differences in others are no changes. */
  fields?: readonly FieldName[]
  /** A blank cell leaves what is stored, instead of clearing it. */
  blankKeeps?: boolean
  /** People (personId) whose own details belong to other events too, and may not be written here. */
  kept: ReadonlySet<string>
  /** The characters of a text that the print fonts lack. */
  missingGlyphs: (text: string) => readonly string[]
}

const isOwn = (field: string): boolean => PERSON_FIELDS.some((name) => name === field)

const asCategory = (kind: string): Category => CATEGORIES.find((category) => category === kind) ?? "DEPUTY"

/** 城关镇：何立秋 is a deputy of 城关镇代表团 where the event has that delegation. */
function inDelegation(record: PersonRecord, ofSheet: Category, groups: readonly GroupRow[]): PersonRecord {
  if (!record.labelled || "groupName" in record.cells) return record
  if ((categoryIn(textOf(record.cells.category)) ?? ofSheet) !== "DEPUTY") return record
  const { unit, ...cells } = record.cells
  const label = groupKey(textOf(unit))
  const group = groups.find(
    ({ kind, name, shortName }) =>
      kind === "DELEGATION" && (shortName === label || groupKey(name).replace(/代表团$/u, "") === label),
  )
  return group ? { ...record, cells: { ...cells, groupName: group.name } } : record
}

/** The rows of the selected sheets, normalised and checked. `groups`: those of the event. */
export function parseSheets(
  tables: readonly Table[],
  choices: readonly SheetChoice[],
  groups: readonly GroupRow[] = [],
): ParsedRow[] {
  return choices.flatMap((choice) => {
    const category = asCategory(choice.kind)
    const records = recordsIn(tables, choice).people.map((record) => inDelegation(record, category, groups))
    const name = tables[choice.index]?.sheet ?? ""
    // A group may stand above its members instead of in a column.
    const grouped = records.some(({ cells }) => "groupName" in cells)
    const mapping = grouped ? { groupName: -1, ...choice.mapping } : choice.mapping
    const sheet: ParsedSheet = { index: choice.index, name, category, mapping, records }
    const given = givenFields(sheet)
    // A line says only what stands in it: it clears nothing, and its place is nobody's number.
    const givenBy = ({ cells }: PersonRecord) => new Set(Object.keys(cells).flatMap(filledBy))
    return records.map((record, index) =>
      parseRow(sheet, record, index + 1, isByLines(choice) ? givenBy(record) : given),
    )
  })
}

/** The names in the selected sheets, as they would be stored. */
export const namesIn = (tables: readonly Table[], choices: readonly SheetChoice[]): string[] =>
  parseSheets(tables, choices).map(({ values }) => values.name)

/** The lines that are not people, so that nothing of the file is left out without a word. */
const remarkRows = (tables: readonly Table[], choices: readonly SheetChoice[]): PreviewRow[] =>
  choices.flatMap((choice) =>
    recordsIn(tables, choice).remarks.map(({ row, cells, alone }): PreviewRow => {
      const text = (alone ?? Object.values(cells).map(textOf).join(" ")).trim().slice(0, 60)
      const problem = { field: null, code: "remark_line", severity: "note", data: { value: text } } as const
      return { sheet: choice.index, row, status: "skipped", cells: { name: text }, problems: [problem], changes: [] }
    }),
  )

/** Names, units and phones that are stored differently from how they are written. */
function readAsOf({ cells, values }: ParsedRow): Record<string, string> | null {
  const read: Record<string, string> = {}
  for (const field of ["name", "unit", "phone"] as const)
    if (cells[field] !== undefined && cells[field].trim() !== values[field]) read[field] = values[field]
  return Object.keys(read).length > 0 ? read : null
}

/** The rows of the selected sheets as this list reads them. */
function checkedRows(
  tables: readonly Table[],
  choices: readonly SheetChoice[],
  situation: ImportSituation,
): ParsedRow[] {
  const parsed = parseSheets(tables, choices, situation.groups)
  const { fields, units } = situation
  for (const { values } of parsed) {
    values.unit = units?.get(values.unit) ?? values.unit
    values.phone = situation.ownPhoneOf?.(values) ?? values.phone
  }
  if (fields) for (const row of parsed) row.given = new Set(fields.filter((field) => row.given.has(field)))
  if (situation.blankKeeps)
    for (const row of parsed) row.given = new Set([...row.given].filter((field) => row.values[field] !== ""))
  for (const row of parsed)
    for (const char of situation.missingGlyphs(row.values.name))
      row.problems.push({ field: "name", code: "rare_character", severity: "warning", data: { char } })
  return parsed
}

/** The post that a row must not replace by a role. One that an event's own list has set may be changed by that list. */
function postToKeep({ rolesIn, imported }: ImportSituation, listed?: ListedPerson, record?: OfficePerson): string {
  const isFromList = rolesIn === "event" && listed !== undefined && imported.get(listed.id)?.post === listed.post
  return isFromList ? "" : ((listed ?? record)?.post ?? "")
}

/** Plans the import of these sheets into an event. Pure: the same file and situation give the same plan. */
export function planImport(
  tables: readonly Table[],
  choices: readonly SheetChoice[],
  resolutions: Readonly<Record<string, string>>,
  situation: ImportSituation,
): ImportPlan {
  const parsed = checkedRows(tables, choices, situation)
  const newGroups = checkGroups(parsed, situation.groups)
  checkWithinFile(parsed)
  partKnownUnits(parsed, [...situation.existing, ...situation.officePeople])
  const { matched, candidates } = matchRows(parsed, situation.existing, situation.imported, resolutions)
  const unlisted = parsed.filter((row) => !matched.has(row) && !hasErrors(row.problems))
  const known = matchKnown(unlisted, situation.officePeople, resolutions, situation.unattended ?? false)
  const names = parsed.map(({ values }) => values.name)
  if (!situation.unattended) offerNear(known, situation.officePeople, names, resolutions)

  const officePeople = new Map(situation.officePeople.map((person) => [person.id, person]))

  const plan: ImportPlan = {
    rows: [],
    create: [],
    update: [],
    said: [],
    handKept: 0,
    renumber: [],
    unchanged: 0,
    errors: 0,
    newGroups: [],
    missing: [],
  }
  let lastNumber = situation.existing.reduce((highest, { listNumber }) => Math.max(highest, listNumber), 0)
  for (const row of parsed) {
    const person = matched.get(row)
    const office = officePeople.get(known.get(row)?.personId ?? "")
    if (situation.rolesIn) keepPost(row, postToKeep(situation, person, office), situation.rolesIn === "body")
    const failed = hasErrors(row.problems)
    const mayWrite = ({ field }: FieldChange) => !situation.kept.has(person?.personId ?? "") || !isOwn(field)
    const found =
      person && !failed
        ? changesOf(person, row.values, row.given, situation.imported.get(person.id) ?? {}, (field) =>
            isTaken(resolutions, row, field),
          )
        : { changes: [], byHand: [] }
    const changes = found.changes.filter(mayWrite)
    const byHand = found.byHand.filter(mayWrite)
    if (person && !failed) plan.said.push({ person, row })
    plan.handKept += byHand.filter(({ taken }) => !taken).length
    if (changes.length < found.changes.length)
      row.problems.push({ field: "name", code: "details_kept", severity: "warning" })
    const status = failed ? "error" : !person ? "create" : changes.length > 0 ? "update" : "unchanged"
    if (status === "create") {
      if (!row.given.has("listNumber")) row.values.listNumber = Math.min(++lastNumber, 99_999)
      const personId = known.get(row)?.personId ?? null
      const kept = personId !== null && situation.kept.has(personId)
      if (kept) row.problems.push({ field: "name", code: "details_kept", severity: "note" })
      else if (personId && !known.get(row)?.candidates)
        row.problems.push({ field: "name", code: "known_person", severity: "note" })
      if (office && !kept) changes.push(...replacedDetails(office, row.values))
      if (changes.length > 0) row.problems.push({ field: "name", code: "directory_changes", severity: "warning" })
      // A misspelt name does not rename the person whom it means.
      const values =
        office && nameKey(office.name) !== nameKey(row.values.name) ? { ...row.values, name: office.name } : row.values
      plan.create.push({ row, values, personId, kept })
    } else if (status === "error") plan.errors++
    else if (status === "unchanged") plan.unchanged++
    else if (person) plan.update.push({ row, person, changes })
    if (person && !failed && row.given.has("listNumber") && person.listNumber !== row.values.listNumber)
      plan.renumber.push({ person, listNumber: row.values.listNumber })
    const { sheet, row: number, cells, problems } = row
    const choice = candidates.get(row) ?? known.get(row)?.candidates
    const proposed = choice && (known.get(row)?.personId ?? (known.get(row)?.staysNew && NEW_PERSON))
    const readAs = failed ? null : readAsOf(row)
    plan.rows.push({
      sheet,
      row: number,
      ...(row.block ? { block: row.block } : {}),
      ...(row.part ? { part: row.part } : {}),
      status,
      cells,
      problems,
      changes,
      ...(byHand.length > 0 ? { byHand } : {}),
      ...(readAs ? { readAs } : {}),
      ...(choice ? { candidates: choice } : {}),
      ...(proposed ? { proposed } : {}),
    })
  }
  plan.rows.push(...remarkRows(tables, choices))
  const used = new Set([...plan.create, ...plan.update].map(({ row }) => row.values.groupName))
  plan.newGroups = newGroups.filter((group) => used.has(group.name))
  const spoken = new Set(parsed.map((row) => row.values.category))
  const matchedIds = new Set([...matched.values()].map((person) => person.id))
  // A person whose row has an error is not missing.
  const failedNames = new Set(parsed.filter((row) => hasErrors(row.problems)).map((row) => row.values.name))
  plan.missing = situation.existing.filter(
    (person) => spoken.has(person.category) && !matchedIds.has(person.id) && !failedNames.has(person.name),
  )
  return plan
}
