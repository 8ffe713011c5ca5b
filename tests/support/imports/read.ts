import { Doubts } from "@/lib/core/imports/rules/doubts"
import { readList } from "@/lib/core/imports/rules/read-list"
import { openQuestions } from "@/lib/core/imports/schema/preview"
import type { Table } from "@/lib/kernel/sheets/sheet"

/** A sheet from lines of cells parted by bars. `#12` is a number, and ↵ a line break. */
export const sheetOf = (text: string, more: Partial<Table> = {}): Table => ({
  sheet: "Sheet1",
  rows: text
    .replace(/^\n/, "")
    .split("\n")
    .map((line) =>
      line
        .split("|")
        .map((cell) =>
          cell === "" ? null : /^#[\d.]+$/.test(cell) ? Number(cell.slice(1)) : cell.replaceAll("↵", "\n"),
        ),
    ),
  ...more,
})

/** Reads sheets as a list without a database. `judge` settles the records, and by default takes each as new. */
export function readSheets(
  list,
  context,
  tables: Table[],
  { answers = {}, remembered = {}, name = "表.xlsx", judge = undefined } = {},
) {
  const doubts = new Doubts(answers, new Map(Object.entries(remembered)) as Map<string, string>)
  const read = readList(list, { name, tables }, context, doubts)
  if (!read.ok) throw new Error(read.refusal.code)
  const { records } = read.value
  const judged = judge?.(records, (doubt) => doubts.ask(doubt), read.value.gone)
  const taken = records.filter((row) => !row.isStopped)
  if (!judge) for (const row of taken) row.settle("create")
  const preview = read.value.preview(judged?.notes ?? [])
  const rows = preview.tables.flatMap((table) => table.rows)
  return {
    preview,
    rows,
    open: openQuestions(preview),
    writes: judged?.writes,
    timetable: judged?.timetable,
    lasting: Object.fromEntries(doubts.lasting()),
    records: taken.map(({ values, kept }) => ({
      ...values,
      ...Object.fromEntries(kept.map(({ heading, text }) => [heading, text])),
    })),
    problems: rows.flatMap(({ problems = [] }) => problems.map(({ code }) => code)),
  }
}
