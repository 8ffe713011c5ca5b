import { isDitto } from "@/lib/kernel/sheets/records"
import { type Cell, isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"

/** Columns that hold one day between them. `month`: the last that was written. `year`: that of their heading, or the last. */
type Split = { readonly first: number; readonly last: number; year: string; month: string }

const wordOf = (cell: Cell | undefined): string => textOf(cell).replace(/\s/g, "")
const figureOf = (cell: Cell | undefined): string | undefined => /^(\d{1,4})[年月日号]?$/u.exec(wordOf(cell))?.[1]

/** The headings 月 and 日 side by side, perhaps after 年. */
const splitsIn = (row: readonly Cell[]): Split[] =>
  [...row.keys()]
    .filter((at) => (row[at] === "日" || row[at] === "日期") && /^月份?$/u.test(wordOf(row[at - 1])))
    .map((last) => ({ first: last - (/^年[份度]?$/u.test(wordOf(row[last - 2])) ? 2 : 1), last, year: "", month: "" }))

/** Gives the columns one heading: that of their group, or 日期. */
function joinHeadings(split: Split, row: Cell[], above: Cell[]): void {
  const { first, last } = split
  const upper = wordOf(above[first])
  const isTitle = above.filter((cell) => !isBlank(cell)).length < 2 || /[:：]/u.test(upper)
  const isGroup = !isTitle && /(?:日期|时间|期限|时限|出生|年月日?|^20\d\d年?度?)$/u.test(upper)
  const year = /^20\d\d/.exec(upper)?.[0]
  row.fill(null, first, last + 1)
  if (!isGroup) row[first] = "日期"
  else {
    split.year = year ?? ""
    above.fill(null, first + 1, last + 1)
    if (year) above[first] = "日期"
  }
}

function joinCells(split: Split, row: Cell[]): void {
  const { first, last } = split
  const cells = row.slice(first, last + 1).filter((cell) => !isBlank(cell))
  const [date, month] = [last, last - 1].map((at) => figureOf(row[at]))
  if (last - first > 1) split.year = figureOf(row[first]) ?? split.year
  split.month = month ?? split.month
  if (isBlank(row[last]) && !month) return
  const isDay = split.month !== "" && cells.every((cell) => figureOf(cell) || isDitto(cell))
  const start = `${split.year && `${split.year}年`}${split.month}月`
  const joined = isDitto(row[last] ?? null)
    ? row[last]
    : isDay
      ? start + (date ? `${date}日` : "")
      : cells.map(textOf).join(" ")
  row.fill(null, first, last + 1)
  row[first] = joined ?? null
}

/** A sheet whose columns 月 and 日 are one column of days. A month holds until the next is written. */
export function withWholeDays(table: Table): Table {
  if (!table.rows.some((row) => splitsIn(row).length > 0)) return table
  const rows = table.rows.map((cells) => [...cells])
  let splits: Split[] = []
  for (const [at, row] of rows.entries()) {
    const headed = splitsIn(row)
    if (headed.length > 0) splits = headed
    // The headings of another list end them.
    else if (
      splits.some(({ first, last }) =>
        [first, last].every((column) => /^\D{2,}$/.test(wordOf(row[column])) && !isDitto(row[column] ?? null)),
      )
    )
      splits = []
    for (const split of splits)
      if (headed.length > 0) joinHeadings(split, row, rows[at - 1] ?? [])
      else joinCells(split, row)
  }
  return { ...table, rows }
}
