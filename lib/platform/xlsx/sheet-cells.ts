import type { FileNote } from "@/lib/kernel/file-note"
import { classifyLink } from "@/lib/kernel/joining/links"
import { type Area, type Cell, columnName, isBlank, type Table } from "@/lib/kernel/sheets/sheet"
import { storable } from "@/lib/kernel/storable"
import { type Allowance, checkPlace, checkText } from "./limits"

/** What is said of a cell although it is read. `computed`: it is the stored result of a formula. */
type Marks = { hiddenRow?: boolean; hiddenColumn?: boolean; struck?: boolean; computed?: boolean; displayed?: string }

/** Collects the cells of one sheet, in whatever format it came, and refuses as soon as one lies beyond the limits. */
export class SheetCells {
  readonly #rows: Cell[][] = []
  readonly #merges: Area[] = []
  readonly #hiddenRows = new Set<number>()
  readonly #hiddenColumns = new Set<number>()
  readonly #struck: Pick<Area, "row" | "column">[] = []
  readonly #displayed: { row: number; column: number; text: string }[] = []
  #computed = 0

  constructor(
    private readonly sheet: string,
    private readonly allowance: Allowance,
  ) {}

  /** `row` and `column` count from 1. A blank cell takes no place. */
  put(row: number, column: number, value: Cell, marks: Marks = {}): void {
    if (typeof value === "string") this.allowance.take(0, value.length)
    if (isBlank(value)) return
    this.allowance.take(1)
    checkPlace(this.sheet, row, column)
    if (typeof value === "string") checkText(this.sheet, row, value)
    if (marks.computed) this.#computed += 1
    if (marks.hiddenRow) this.#hiddenRows.add(row)
    if (marks.struck) this.#struck.push({ row: row - 1, column: column - 1 })
    if (marks.displayed) this.#displayed.push({ row: row - 1, column: column - 1, text: storable(marks.displayed) })
    if (marks.hiddenColumn) this.#hiddenColumns.add(column)
    while (this.#rows.length < row) this.#rows.push([])
    this.#write(row - 1, column - 1, value)
  }

  /** A text such as "Click to join" gets the address to which it links, if that opens a video meeting. */
  addJoinLink(row: number, column: number, link: string): void {
    const text = this.#rows[row - 1]?.[column - 1]
    if (typeof text !== "string" || text.includes("://") || classifyLink(link) !== "join") return
    this.put(row, column, `${text} ${storable(link)}`)
  }

  merge(area: Area): void {
    this.#merges.push(area)
  }

  #write(row: number, column: number, value: Cell): void {
    const cells = this.#rows[row]
    if (!cells) return
    while (cells.length < column) cells.push(null)
    cells[column] = value
  }

  /** Copies the value of a merged area to each of its rows, in its first column: a delegation beside twenty names. */
  #fill({ row, column, rows }: Area): void {
    const value = this.#rows[row]?.[column] ?? null
    if (isBlank(value)) return
    // Areas that lie over each other would fill the same cells again and again.
    const filled = Math.max(0, Math.min(rows, this.#rows.length - row) - 1)
    this.allowance.take(filled, filled * (typeof value === "string" ? value.length : 0))
    for (let below = 1; below <= filled; below++) this.#write(row + below, column, value)
  }

  /** The sheet with its merged cells filled, and notes on what was read although it is hidden, crossed out or computed. */
  table(): Table {
    const { sheet } = this
    for (const area of this.#merges) this.#fill(area)
    const noted = (code: string, places: readonly string[]): FileNote[] =>
      places.length > 0 ? [{ code, data: { sheet, count: places.length, places: { list: places.slice(0, 20) } } }] : []
    const columns = [...this.#hiddenColumns].map((number) => columnName(number - 1))
    const notes = [
      ...noted("hidden_rows", [...this.#hiddenRows].map(String)),
      ...noted("struck_rows", [...new Set(this.#struck.map(({ row }) => String(row + 1)))]),
      ...noted("hidden_columns", columns),
      ...(this.#computed > 0 ? [{ code: "formula_results", data: { sheet, count: this.#computed } }] : []),
    ]
    return {
      sheet,
      rows: this.#rows,
      ...(this.#merges.length > 0 ? { merges: this.#merges } : {}),
      ...(this.#hiddenRows.size > 0 ? { hiddenRows: [...this.#hiddenRows].map((row) => row - 1) } : {}),
      ...(this.#struck.length > 0 ? { struck: this.#struck } : {}),
      ...(this.#displayed.length > 0 ? { displayed: this.#displayed } : {}),
      ...(notes.length > 0 ? { notes } : {}),
    }
  }
}
