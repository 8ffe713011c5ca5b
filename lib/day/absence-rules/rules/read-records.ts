import { nameKey } from "@/lib/core/names/rules/normalise"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isRemark } from "@/lib/kernel/sheets/records"
import { type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import type { FileRecord, RegisterNote } from "../schema/record"
import { toldApart } from "./namesakes"
import { readGrid } from "./read/grid"
import { listsDays, readList } from "./read/list"
import { isLegendLine, type Legend, legendIn } from "./read/marks"
import type { SheetRead } from "./read/sheet"

/** The signs that a sheet explains above or below its table. The legend may be spread over the cells of a row. */
function legendOf({ rows }: Table): Legend {
  const lines = rows.flatMap((row) => {
    const texts = row.map((cell) => textOf(cell).trim()).filter((text) => text !== "")
    const [first = ""] = texts
    if (isRemark(first) || /^图例|^符号/.test(first)) return [texts.join(" ")]
    return texts.length <= 3 ? texts.filter((text) => texts.length === 1 || /表示|[:：]/.test(text)) : []
  })
  return new Map(lines.filter((line) => isLegendLine(line)).flatMap((line) => [...legendIn(line)]))
}

const MOST_UNUSED = 20
const shortened = (text: string): string => (text.length > 120 ? `${text.slice(0, 119)}…` : text)

/** Gives each record what was not used in its sheet. A remark that names people goes only to their records. */
function withUnused({ records, columns, remarks }: SheetRead, skipped: readonly string[]): FileRecord[] {
  const names = [...new Set(records.map(({ person }) => nameKey(person)))]
  const lines = remarks
    .slice(0, MOST_UNUSED)
    .map((text) => ({ text, about: names.filter((name) => text.replace(/\s/g, "").toLowerCase().includes(name)) }))
    .filter(({ text, about }) => about.length > 0 || !isLegendLine(text))
  const general = [...new Set([...columns, ...skipped])].slice(0, MOST_UNUSED)
  return records.map((record) => {
    const own = lines.filter(({ about }) => about.length === 0 || about.includes(nameKey(record.person)))
    return { ...record, unused: [...record.unused, ...own.map(({ text }) => text), ...general].map(shortened) }
  })
}

/** `skipped`: sheets that are hidden or hold no attendance. `notes`: what concerns no single record. */
type AttendanceFile = { records: FileRecord[]; skipped: string[]; notes: RegisterNote[] }

/**
 * Reads the attendance in all sheets of a file, whole or not at all: lists and grids. A row that stands twice counts once.
 * Refusals: attendance_not_found, attendance_cell_wrong, attendance_column_wrong, attendance_mark_wrong,
 * attendance_rows_differ, attendance_person_unclear.
 */
export function readAttendance(tables: readonly Table[]): Outcome<AttendanceFile> {
  const when = whenReader()
  const sheets: SheetRead[] = []
  const skipped: string[] = []
  for (const table of tables) {
    const legend = legendOf(table)
    const grid = table.hidden || listsDays(table, when) ? null : readGrid(table, legend, when)
    const read = grid ?? (table.hidden ? null : readList(table, legend, when))
    if (read && !read.ok) return read
    if (read) sheets.push(read.value)
    else if (table.rows.length > 0) skipped.push(table.sheet)
  }
  const people = toldApart(sheets.flatMap((sheet) => withUnused(sheet, skipped)))
  if (!people.ok) return people
  const records = new Map<string, FileRecord>()
  for (const record of people.value.records) {
    const { person, date, meeting, standing, approved, sheet, row } = record
    const key = [person, date, meeting].join("\n")
    const known = records.get(key) ?? record
    if (known.standing !== standing || known.approved !== approved || known.category !== record.category)
      return refuse({ code: "attendance_rows_differ", sheet, row, other: known.row, name: person })
    records.set(key, known)
  }
  if (records.size === 0) return refuse({ code: "attendance_not_found" })
  const count = sheets.reduce((sum, { blanks }) => sum + blanks, 0)
  const notes = [...people.value.notes, ...(count > 0 ? [{ code: "blanks", data: { count } }] : [])]
  return accept({ records: [...records.values()], skipped, notes })
}
