import type { FileNote } from "@/lib/kernel/file-note"
import { oncePer } from "@/lib/kernel/recent"
import type { SheetChoice } from "@/lib/kernel/sheets/import"
import { isRemark, isTotal, readRows, type SheetRecord } from "@/lib/kernel/sheets/records"
import { isBlank, linesOf, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { OFFICE_PHONE_KEYS, PEOPLE_FIELDS, WITH_OFFICE_PHONES } from "./fields"
import { below, headingOf, type ListHeading } from "./headings"
import { withMerged } from "./merged"
import { readNameLines } from "./name-lines"
import { eachName } from "./several-names"
import type { PersonRecord, SheetPeople } from "./sheet-people"
import { kindOfWord } from "./words"

/** The name of one delegation, as a sheet may have it: 城关镇代表团. Not 各代表团. */
const GROUP_NAME = /^(?![各全所]|\d)\p{Script=Han}{2,12}(?:代表团|工作组)$/u

const headingIn = ({ alone }: SheetRecord): ListHeading | null => (alone === undefined ? null : headingOf(alone))

/** Everybody below a line with a group or a category is in it, unless their row says otherwise. `group`: that of the first. */
function belowHeadings(records: readonly SheetRecord[], group: string | null): SheetRecord[] {
  let above: Record<string, string> = group === null ? {} : { groupName: group }
  const people: SheetRecord[] = []
  for (const record of records) {
    const heading = headingIn(record)
    if (heading) above = below(above, heading)
    else {
      const missing = Object.entries(above).filter(([field]) => isBlank(record.cells[field]))
      people.push({ ...record, cells: { ...record.cells, ...Object.fromEntries(missing) } })
    }
  }
  return people
}

/** One text that is a remark or a rule of dashes, or stands where nothing is read. */
function isAside({ cells, alone }: SheetRecord): boolean {
  const filled = Object.values(cells).filter((cell) => !isBlank(cell) && !/^\s*:?-{3,}:?\s*$/.test(textOf(cell)))
  return filled.length === 0 || (alone !== undefined && isRemark(alone)) || isTotal({ cells })
}

/** 城关镇代表团（25人） in one of the two lines above the header. A title that only ends so (某某大会主席团) is none. */
function groupAbove({ rows }: Table, headerRow: number): string | null {
  const texts = rows.slice(Math.max(0, headerRow - 2), Math.max(0, headerRow)).map((row) => row.map(textOf).join(""))
  return (
    texts
      .map((text) => headingOf(text)?.value ?? "")
      .findLast((group) => GROUP_NAME.test(group) && !/届|会议/u.test(group)) ?? null
  )
}

/** Without a header, a title or an unknown heading would be a person: whatever is no usual name is doubted. */
function doubted(record: PersonRecord): PersonRecord {
  const value = textOf(record.cells.name).trim()
  if (value === "" || kindOfWord(value) === "name") return record
  return {
    ...record,
    problems: record.problems ?? [{ field: "name", code: "unsure_name", severity: "warning", data: { value } }],
  }
}

function inColumns(table: Table, { headerRow, mapping, kind }: SheetChoice): SheetPeople {
  const fields = OFFICE_PHONE_KEYS.some((column) => column in mapping) ? WITH_OFFICE_PHONES : PEOPLE_FIELDS
  const records = readRows(table.rows, headerRow, mapping, fields, true)
  const byColumn = "groupName" in mapping
  const isRemarkLine = (record: SheetRecord): boolean => {
    const heading = headingIn(record)
    if (heading) return byColumn && heading.field === "groupName"
    return isAside(record) || (headerRow < 0 && record.alone !== undefined && kindOfWord(record.alone) === "other")
  }
  const above = byColumn ? null : groupAbove(table, headerRow)
  const named = GROUP_NAME.test(table.sheet.trim()) ? table.sheet.trim() : null
  const headed = records.some((record) => headingIn(record)?.field === "groupName")
  const ofSheet = byColumn || headed || above ? null : named
  const listed = belowHeadings(
    records.filter((record) => !isRemarkLine(record)),
    above ?? ofSheet,
  )
  const { people: filled, filledDown } = withMerged(listed, kind)
  const people = filled.flatMap(eachName)
  const notes: FileNote[] = []
  if (filledDown > 0) notes.push({ code: "filled_down", data: { sheet: table.sheet, count: filledDown } })
  if (ofSheet && people.length > 0)
    notes.push({ code: "group_from_sheet", data: { group: ofSheet, count: people.length } })
  return { people: headerRow < 0 ? people.map(doubted) : people, remarks: records.filter(isRemarkLine), notes }
}

/** True for a sheet that is read line by line, because it has neither a header nor columns. */
export const isByLines = ({ headerRow, mapping }: SheetChoice): boolean => headerRow < 0 && !("name" in mapping)

/** A preview asks for the people of a sheet several times. */
export const nameLinesOf = oncePer((table: Table): SheetPeople => readNameLines(linesOf(table)))
const readBefore = oncePer((_table: Table) => new Map<string, SheetPeople>())

/** The people of a sheet with their groups, and the lines that are nobody. */
export function recordsIn(tables: readonly Table[], choice: SheetChoice): SheetPeople {
  const table = tables[choice.index]
  if (table && choice.include && isByLines(choice)) return nameLinesOf(table)
  if (!table || !choice.include || !("name" in choice.mapping)) return { people: [], remarks: [], notes: [] }
  const key = JSON.stringify([choice.headerRow, choice.mapping, choice.kind])
  const people = readBefore(table).get(key) ?? inColumns(table, choice)
  readBefore(table).set(key, people)
  return people
}
