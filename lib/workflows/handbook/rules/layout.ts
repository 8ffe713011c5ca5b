import type { ChartRow, HandbookPart, HandbookTable } from "@/lib/core/contracts/handbook"
import { groupedBy } from "@/lib/kernel/grouped"
import { weekdaysInWords } from "@/lib/kernel/official/reworded"
import { POINTS_PER_MM } from "@/lib/session/documents/rules/fit"
import { withoutEmptyColumns } from "@/lib/session/documents/rules/fit-to-print"
import type { HandbookPage, PlacedSeat, PrintedRow, RowWords } from "../schema"
import { NAME_ON_SEAT } from "./chart"
import { wrapped } from "./wrap"

/** The type area of an A5 page, in millimetres. Every line stands on a grid of `pitch`, which the template repeats. */
export const AREA = { left: 14, top: 15, width: 120, pitch: 5.2, lines: 34 } as const
const SIZE = 9.5
const BETWEEN_BANDS = 5
const BETWEEN_COLUMNS = 2
/** A row of more lines than this goes on in another one, so that it can cross a page. */
const TALLEST = 12
/** The title of a part takes `lines`. It follows another part after a `gap`, where at least `below` lines are left under it. */
const TITLE = { lines: 2, gap: 1, below: 5 } as const

/** How many ems of `size` points fit into so many millimetres. */
export const emsIn = (width: number, size: number): number => (width * POINTS_PER_MM) / size
const yOf = (line: number): number => AREA.top + line * AREA.pitch

type Row = { readonly key: string; readonly height: number; readonly cells: readonly string[][] }
type Column = { readonly header: string[]; readonly x: number; readonly width: number }

function columnsOf({ columns, abreast = 1 }: HandbookTable): { band: number; columns: Column[] } {
  const band = (AREA.width - BETWEEN_BANDS * (abreast - 1)) / abreast
  const unit = (band - BETWEEN_COLUMNS * (columns.length - 1)) / columns.reduce((sum, [, width]) => sum + width, 0)
  let x = 0
  const placed = columns.map(([header, share]) => {
    const width = share * unit
    x += width + BETWEEN_COLUMNS
    return { header: header === "" ? [] : wrapped(header, emsIn(width, SIZE)), x: x - width - BETWEEN_COLUMNS, width }
  })
  return { band, columns: placed }
}

const rowsOf = (table: HandbookTable, columns: readonly Column[]): Row[] =>
  table.rows.flatMap(({ key, cells }) => {
    const lines = columns.map(({ width }, at) => wrapped(cells[at] ?? "", emsIn(width, SIZE)))
    const height = Math.max(...lines.map(({ length }) => length))
    return Array.from({ length: Math.ceil(height / TALLEST) }, (_, part) => ({
      key,
      height: Math.min(TALLEST, height - part * TALLEST),
      cells: lines.map((cell) => cell.slice(part * TALLEST, (part + 1) * TALLEST)),
    }))
  })

/** Fills bands of `room` lines with the rows from `first` on. The last rows of a table are spread evenly over the bands. */
function bandsOf(rows: readonly Row[], first: number, abreast: number, room: number): Row[][] {
  const filled = (height: number): Row[][] => {
    let next = first
    return Array.from({ length: abreast }, () => {
      const start = next
      for (let used = 0; used + (rows[next]?.height ?? Number.POSITIVE_INFINITY) <= height; next++)
        used += rows[next]?.height ?? 0
      return rows.slice(start, next)
    })
  }
  const holdsAll = (bands: Row[][]): boolean => bands.flat().length === rows.length - first
  let height = room
  while (height > 1 && holdsAll(filled(height - 1))) height--
  return filled(height).filter(({ length }) => length > 0)
}

/** The table without the columns in which no row has anything. */
function withFilledColumns(table: HandbookTable): HandbookTable {
  const { columns, rows } = withoutEmptyColumns({
    columns: table.columns.map(([header, width]) => ({ header, width })),
    rows: table.rows.map(({ cells }) => cells),
  })
  return {
    ...table,
    columns: columns.map(({ header, width }) => [header, width]),
    rows: table.rows.map(({ key }, at) => ({ key, cells: rows[at] ?? [] })),
  }
}

const inOfficialWords = (table: HandbookTable): HandbookTable => ({
  ...table,
  title: weekdaysInWords(table.title),
  rows: table.rows.map(({ key, cells }) => ({ key, cells: cells.map(weekdaysInWords) })),
})

/** A row of a chart: so many lines high, with so many millimetres for its label, and no seat wider than `widest`. */
const CHART = { lines: 3, label: 6, widest: 6 } as const

/** The seats of one row on a page, in the middle of it. `across`: how many seats its section has side by side. */
/** A name too long for its seat points to the list below the chart. Its beginning is shown only if no other name has it. */
function nameOnSeat(name: string, chart: readonly ChartRow[]): string {
  if ([...name].length <= NAME_ON_SEAT) return name
  const beginning = [...name].slice(0, NAME_ON_SEAT - 1).join("")
  const isShared = chart.some(({ seats }) =>
    seats.some((other) => other.name !== name && other.name.startsWith(beginning)),
  )
  return isShared ? "*" : `${beginning}*`
}

function placedSeats({ seats }: ChartRow, across: number, line: number, chart: readonly ChartRow[]): PlacedSeat[] {
  const room = AREA.width - CHART.label
  const width = Math.min(CHART.widest, room / across)
  const left = AREA.left + CHART.label + (room - width * across) / 2
  return seats.map(({ x, label, name, fill }) => ({
    x: left + x * width,
    y: yOf(line),
    width,
    height: CHART.lines * AREA.pitch - 1.2,
    label,
    fill,
    name: nameOnSeat(name, chart),
  }))
}

/** Pages that are filled from the top, line by line. */
class Flow {
  readonly pages: HandbookPage[] = []
  readonly pageOfRow = new Map<string, number>()
  private page: HandbookPage = { number: 0, runs: [], rules: [], seats: [] }
  readonly contents: { title: string; page: number }[] = []
  private line: number = AREA.lines
  /** The title of a part, until its first row is set. */
  private opening: string | null = null

  constructor(private readonly firstNumber: number) {}

  private turn(): void {
    this.page = { number: this.firstNumber + this.pages.length, runs: [], rules: [], seats: [] }
    this.pages.push(this.page)
    this.line = 0
  }

  /** Turns the page unless so many lines fit, with the title of a part that begins with them. Returns whether it has. */
  private makeRoom(lines: number): boolean {
    const { opening } = this
    const needed = opening === null ? lines : TITLE.gap + TITLE.lines + Math.max(lines, TITLE.below)
    const isFull = this.line > 0 && this.line + needed > AREA.lines
    if (isFull) this.turn()
    if (opening === null) return isFull
    if (this.line > 0) this.line += TITLE.gap
    const { number, runs } = this.page
    runs.push({ x: AREA.left, y: yOf(this.line), width: AREA.width, size: 16, lines: [opening], look: "title" })
    this.contents.push({ title: opening, page: number })
    this.line += TITLE.lines
    this.opening = null
    return isFull
  }

  part({ key, title, tables }: HandbookPart): void {
    this.opening = title
    for (const table of tables)
      if (table.chart) this.chart(key, table.title, table.chart)
      else this.table(key, withFilledColumns(table))
  }

  private chart(partKey: string, title: string, chart: readonly ChartRow[]): void {
    for (const [section, rows] of groupedBy(chart, (row) => row.section)) {
      const across = Math.max(...rows.flatMap(({ seats }) => seats.map(({ x }) => x + 1)))
      const lines = wrapped(`${title} ${section}`.trim(), emsIn(AREA.width, 11)).slice(0, 4)
      const whole = lines.length + rows.length * CHART.lines
      const fitsPage = whole + (this.opening === null ? 0 : TITLE.lines) <= AREA.lines
      for (const [at, row] of rows.entries()) {
        const isFull = this.makeRoom(at > 0 ? CHART.lines : fitsPage ? whole : lines.length + CHART.lines)
        if (isFull || at === 0) this.line += this.heading(lines)
        const y = yOf(this.line + 1)
        this.page.runs.push({ x: AREA.left, y, width: CHART.label, size: SIZE, lines: [row.label], look: "bold" })
        this.page.seats.push(...placedSeats(row, across, this.line, chart))
        for (const { key } of row.seats) this.pageOfRow.set(`${partKey} ${key}`, this.page.number)
        this.line += CHART.lines
      }
      this.line += 1
    }
  }

  /** Returns its height. */
  private heading(lines: readonly string[]): number {
    const y = yOf(this.line) - 0.8
    if (lines.length > 0) this.page.runs.push({ x: AREA.left, y, width: AREA.width, size: 11, lines, look: "bold" })
    return lines.length
  }

  private table(partKey: string, table: HandbookTable): void {
    const { band, columns } = columnsOf(table)
    const rows = rowsOf(table, columns)
    const title = table.title === "" ? [] : wrapped(table.title + (table.note ?? ""), emsIn(AREA.width, 11)).slice(0, 4)
    const header: Row = {
      key: "",
      height: Math.max(...columns.map((column) => column.header.length)),
      cells: columns.map((column) => column.header),
    }
    for (let next = 0; next < rows.length; ) {
      const above = title.length + header.height
      this.makeRoom(above + Math.max(2, rows[next]?.height ?? 0))
      const top = this.line + this.heading(title)
      const bands = bandsOf(
        rows,
        next,
        table.abreast ?? 1,
        Math.max(AREA.lines - top - header.height, rows[next]?.height ?? 0),
      )
      const ends = bands.map((own, at) => {
        const x = AREA.left + at * (band + BETWEEN_BANDS)
        const ruled = header.height > 0 ? band : 0
        return this.rows(own, columns, x, this.rows([header], columns, x, top, ruled, "bold"), ruled)
      })
      for (const key of bands.flat().map((row) => `${partKey} ${row.key}`))
        if (!this.pageOfRow.has(key)) this.pageOfRow.set(key, this.page.number)
      next += bands.flat().length
      this.line = next < rows.length ? AREA.lines : Math.max(...ends) + 1
    }
  }

  /** Each column is one run, which is what keeps a handbook of thousands quick to set. Returns the line below the rows. */
  private rows(
    rows: readonly Row[],
    columns: readonly Column[],
    x: number,
    top: number,
    ruled: number,
    look?: "bold",
  ): number {
    for (const [at, { x: left, width }] of columns.entries()) {
      const lines = rows.flatMap(({ height, cells }) =>
        Array.from({ length: height }, (_, line) => cells[at]?.[line] ?? ""),
      )
      if (lines.some(Boolean)) this.page.runs.push({ x: x + left, y: yOf(top), width, size: SIZE, lines, look })
    }
    let line = top
    for (const { height } of rows) {
      line += height
      if (ruled > 0) this.page.rules.push([x, yOf(line), ruled])
    }
    return line
  }
}

export type LaidOut = {
  readonly pages: readonly HandbookPage[]
  readonly contents: readonly { readonly title: string; readonly page: number }[]
  readonly rows: PrintedRow[]
  readonly words: ReadonlyMap<string, RowWords>
}

/** The parts on pages, one after another. Pages are broken here, so that contents and erratum slips know their numbers. */
export function layOut(given: readonly HandbookPart[], firstNumber: number): LaidOut {
  const parts = given.map((part) => ({ ...part, tables: part.tables.map(inOfficialWords) }))
  const flow = new Flow(firstNumber)
  for (const part of parts) flow.part(part)
  // What a table only implies stands where the table begins.
  const pageOfRow = new Map(flow.pageOfRow)
  for (const { key, tables } of parts)
    for (const { rows, standsFor } of tables)
      for (const row of (standsFor?.rows ?? []).filter((own) => !pageOfRow.has(`${key} ${own.key}`)))
        pageOfRow.set(`${key} ${row.key}`, pageOfRow.get(`${key} ${rows[0]?.key}`) ?? firstNumber)
  const described = parts.flatMap((part) =>
    part.tables
      .filter(({ isSummary }) => !isSummary)
      .map((table) => ({ ...table, ...table.standsFor }))
      .flatMap(({ title, columns, subject = 0, rowsAre, rows }) =>
        rows.map(({ key, cells }): [string, RowWords] => [
          `${part.key} ${key}`,
          {
            title: title || part.title,
            subject,
            rowsAre,
            cells: cells.map((text, at) => ({ header: columns[at]?.[0] ?? "", text: text.replaceAll("\n", " ") })),
          },
        ]),
      ),
  )
  const rows = described.map(([key, { title, cells }]) => ({
    key,
    page: pageOfRow.get(key) ?? firstNumber,
    text: [title.replaceAll("\n", " "), ...cells.map(({ text }) => text)].filter(Boolean).join(" · "),
  }))
  return { pages: flow.pages, contents: flow.contents, rows, words: new Map(described) }
}
