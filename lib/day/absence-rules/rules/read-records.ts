import { isSerial } from "@/lib/core/imports/rules/headings"
import type { Line } from "@/lib/core/imports/rules/lines"
import { settleJoined } from "@/lib/core/imports/rules/row"
import { KEEP, OMIT } from "@/lib/core/imports/schema/preview"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { groupedBy } from "@/lib/kernel/grouped"
import { isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import type { FileRecord, RegisterNote } from "../schema/record"
import { toldApart } from "./namesakes"
import { titleOf } from "./read/headings"
import { legendOf, type RecordContext, type RecordRow } from "./read/list"
import { isLegendLine } from "./read/marks"
import { recordsOfRow } from "./read/row"
import { isRemarkHeading } from "./read/sheet"

/** A record with the row that says it. */
export type RowRecord = FileRecord & { readonly row: RecordRow }

const MOST_UNUSED = 20
const shortened = (text: string): string => (text.length > 120 ? `${text.slice(0, 119)}…` : text)
const textsOf = ({ cells }: Line): string[] => cells.filter((cell) => !isBlank(cell)).map((cell) => textOf(cell).trim())

/** Gives each record what was not used in its sheet. A remark that names people goes only to their records. */
function withUnused(records: readonly RowRecord[], remarks: readonly string[], unused: readonly string[]): RowRecord[] {
  const names = [...new Set(records.map(({ person }) => person))].map(nameKey)
  const lines = remarks
    .slice(0, MOST_UNUSED)
    .map((text) => ({ text, about: names.filter((name) => text.replace(/\s/g, "").toLowerCase().includes(name)) }))
    .filter(({ text, about }) => about.length > 0 || !isLegendLine(text))
  const general = [...new Set(unused)].slice(0, MOST_UNUSED)
  return records.map((record) => {
    const own = lines.filter(({ about }) => about.length === 0 || about.includes(nameKey(record.person)))
    return { ...record, unused: [...record.unused, ...own.map(({ text }) => text), ...general].map(shortened) }
  })
}

/** The records of the rows of one sheet. `skipped`: the names of the sheets that were not read. `headings` collects the columns that were not used. */
function recordsOfSheet(
  rows: readonly RecordRow[],
  { when, grids, scheduled, scheduledOn }: RecordContext,
  skipped: readonly string[],
  headings: string[],
): RowRecord[] {
  const records: RowRecord[] = []
  const remarks: string[] = []
  const columns: string[] = []
  const table = rows[0]?.section.table
  const legend = table ? legendOf(table) : new Map()
  const grid = table && grids.get(table)
  for (const [section, own] of groupedBy(rows, (row) => row.section)) {
    const title = titleOf([section.titles], section.table.sheet, when)
    const facts = { title, legend, when, scheduled, scheduledOn, kinds: new Map() }
    const notes = new Set(section.lines.filter(({ kind }) => kind === "note"))
    for (const row of own) {
      const entry = grid?.entries.get(row.line.place.cell ?? "")
      const [text, further] = textsOf(row.line)
      if (entry?.fault) row.note("name", entry.fault, "error")
      else if (!entry && further === undefined && (!row.values.name || isLegendLine(text))) {
        row.leaveOut("row_note", "note")
        notes.add(row.line)
      } else for (const record of recordsOfRow(row, entry, facts)) records.push({ ...record, row })
    }
    for (const line of notes) remarks.push(textsOf(line).join(" "))
    for (const [at, { use, heading }] of section.uses.columns.entries()) {
      const column = section.columns[at]
      const isUnused = (use === KEEP || use === OMIT) && column?.lower && !isSerial(column)
      if (isUnused && !isRemarkHeading(heading)) columns.push(heading)
    }
  }
  headings.push(...(grid?.columns ?? columns))
  return withUnused(records, remarks, [...(grid?.columns ?? columns), ...skipped])
}

/** Settles a row that repeats another, and stops one that contradicts it. Returns the records that stand for the first time. */
function onceEach(records: readonly RowRecord[]): RowRecord[] {
  const firsts = new Map<string, RowRecord>()
  for (const record of records) {
    const { person, date, meeting, standing, approved, category, row } = record
    const key = [person, date, meeting].join("\n")
    const known = firsts.get(key)
    if (!known) firsts.set(key, record)
    else if (known.standing !== standing || known.approved !== approved || known.category !== category)
      row.note("standing", "attendance_rows_differ", "error", { other: known.row.number, name: person })
    else {
      settleJoined(row, known.row.number)
    }
  }
  return [...firsts.values()].filter(({ row }) => !row.isStopped)
}

/**
 * The records that the rows of a file say, each once and with namesakes told apart. The caller settles their rows; all others are settled
 * or stopped. `notes`: what concerns no single record. `named`: the unused columns and sheets, which a preview names by itself.
 */
export function readAttendance(
  rows: readonly RecordRow[],
  context: RecordContext,
): { records: RowRecord[]; notes: RegisterNote[]; named: string[] } {
  const sheets = groupedBy(rows, ({ section }) => section.table)
  const unread = [...context.grids].filter(
    ([table, grid]) => !sheets.has(table) && table.rows.length > 0 && (!grid || table.hidden),
  )
  const skipped = unread.map(([{ sheet }]) => sheet)
  const headings: string[] = []
  const people = toldApart([...sheets.values()].flatMap((own) => recordsOfSheet(own, context, skipped, headings)))
  for (const { row, person } of people.unclear) row.note("name", "attendance_namesakes", "error", { name: person })
  const count = [...sheets.keys()].reduce((sum, table) => sum + (context.grids.get(table)?.blanks ?? 0), 0)
  const notes = [...people.notes, ...(count > 0 ? [{ code: "blanks", data: { count } }] : [])]
  return { records: onceEach(people.records), notes, named: [...headings, ...skipped].map(shortened) }
}
