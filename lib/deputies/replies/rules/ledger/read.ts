import { folded } from "@/lib/core/names/rules/folded"
import type { CellProblem, SheetChoice, SheetInfo } from "@/lib/kernel/sheets/import"
import { foundSheets } from "@/lib/kernel/sheets/import-sheets"
import { isRemark, isTotal, readRows, type SheetRecord } from "@/lib/kernel/sheets/records"
import { isBlank, isFormula, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { dayAfter } from "@/lib/kernel/when/days"
import { cellText, entriesOf, numberKey } from "./cells"
import { dayReader } from "./days"
import { LEDGER_COLUMNS, NEEDED_COLUMNS } from "./fields"
import { type LedgerCells, type LedgerPart, readLedgerRow } from "./row"

type LedgerProblem = CellProblem & { readonly row: number }

/** One motion or suggestion of a ledger. It has several rows where each of its units has one. */
export type LedgerItem = {
  readonly sheet: number
  readonly row: number
  readonly cells: LedgerCells
  /** As it is written. */
  readonly number: string
  readonly title: string
  /** The first signer first. */
  readonly signers: readonly string[]
  readonly subject: string
  readonly parts: LedgerPart[]
  readonly assisting: string[]
  readonly problems: LedgerProblem[]
}

/** The columns that a sheet lacks to be a ledger. */
export const lackingColumns = ({ mapping }: Pick<SheetChoice, "mapping">): (typeof NEEDED_COLUMNS)[number][] =>
  NEEDED_COLUMNS.filter((key) => !(key in mapping) && !(key === "number" && "serial" in mapping))

/** The sheets of a file with their columns. Those that are ledgers are chosen at first. */
export const ledgerSheets = (tables: readonly Table[], choices: readonly SheetChoice[] | null): SheetInfo[] =>
  foundSheets(tables, choices, LEDGER_COLUMNS, [], () => "").map((sheet) =>
    choices ? sheet : { ...sheet, include: sheet.include && lackingColumns(sheet).length === 0 },
  )

export const recordsOf = (table: Table | undefined, { headerRow, mapping }: SheetChoice): SheetRecord[] =>
  readRows(table?.rows ?? [], headerRow, mapping, LEDGER_COLUMNS)

/** The first day that a hand-over without a year can mean: in the year of the sheet's title, else within the year before `today`. */
function earliestDay({ sheet, rows }: Table, headerRow: number, today: string): string {
  const above = [...rows.slice(0, Math.max(0, headerRow)).flat().map(textOf), sheet].join(" ")
  const year = /(?<!\d)(20\d\d)(?: ?年(?! ?\d)|$)/u.exec(above.normalize("NFKC"))?.[1]
  return year ? `${year}-01-01` : dayAfter(today, -364)
}

/** A line that divides or closes the list: 一、城建环保类, 合计, 填表人：…. */
function isNoItem(record: SheetRecord, number: string): boolean {
  const { cells, alone } = record
  const hasDays = !isBlank(cells.handedOn) && /\d{2}/.test(textOf(cells.handedOn))
  if (isTotal(record) || (isRemark(number || cellText(cells.serial)) && !hasDays)) return true
  return alone !== undefined && [cells.number, cells.serial].some((cell) => !isBlank(cell))
}

const sameText = (first: string, second: string): boolean => folded(first) === folded(second)

/** Takes a further row of an item. It may name another unit, or say again what is known. */
function addParts(item: LedgerItem, parts: readonly LedgerPart[], row: number): void {
  for (const part of parts) {
    const known = item.parts.find(({ unit }) => sameText(unit, part.unit))
    if (!known) item.parts.push(part)
    else if (JSON.stringify(known) !== JSON.stringify({ ...part, unit: known.unit })) {
      const data = { value: item.number, other: item.row }
      item.problems.push({ row, field: "number", code: "handling_ledger_rows_differ", severity: "error", data })
    }
  }
}

function itemsOfSheet(table: Table, sheet: SheetChoice, today: string): LedgerItem[] {
  const records = recordsOf(table, sheet)
  const readDays = dayReader(records.flatMap(({ cells }) => [cells.handedOn, cells.answeredOn, cells.dueOn]))
  const from = earliestDay(table, sheet.headerRow, today)
  const numberField = "number" in sheet.mapping ? "number" : "serial"
  const items: LedgerItem[] = []
  const byNumber = new Map<string, LedgerItem>()
  for (const record of records) {
    const { row } = record
    // A program that exports numbers may write 12 as 12.0.
    const number = cellText(record.cells[numberField]).replace(/^(\d{1,9})\.0$/, "$1")
    const title = cellText(record.cells.title)
    if (isNoItem(record, number)) continue
    // Saved as text, merged cells leave the further rows of an item blank.
    const above = number === "" && title === "" ? items.at(-1) : undefined
    const cells: LedgerCells =
      above && isBlank(record.cells.handedOn) ? { ...record.cells, handedOn: above.cells.handedOn } : record.cells
    const read = readLedgerRow(cells, readDays, from)
    const problems = read.problems.map((problem) => ({ ...problem, row }))
    const known = above ?? byNumber.get(numberKey(number))
    if (known && (title === "" || sameText(title, known.title))) {
      const namesOnlyHelpers = above !== undefined && isBlank(cells.units) && isBlank(cells.answeredOn)
      if (!namesOnlyHelpers) addParts(known, read.parts, row)
      known.assisting.push(...read.assisting.filter((unit) => !known.assisting.includes(unit)))
      known.problems.push(...problems)
      continue
    }
    const fault = isFormula(cells[numberField])
      ? "formula_cell"
      : known
        ? "handling_ledger_number_twice"
        : "handling_ledger_no_number"
    if (known || number === "" || fault === "formula_cell") {
      const data = { value: number, other: known?.row ?? 0 }
      problems.push({ row, field: numberField, code: fault, severity: "error", data })
    }
    const signers = [...new Set([...entriesOf(cells.firstSigner), ...entriesOf(cells.coSigners)])]
    const subject = cellText(cells.subject)
    const item = { ...read, sheet: sheet.index, row, cells, number, title, signers, subject, problems }
    items.push(item)
    if (!known && number !== "") byNumber.set(numberKey(number), item)
  }
  return items
}

/**
 * The items of the chosen sheets, in their order. An item that a further sheet lists again under its number and title counts
 * once, as it stands first. Every sheet may begin its numbers anew.
 */
export function readLedger(tables: readonly Table[], sheets: readonly SheetChoice[], today: string): LedgerItem[] {
  const firstSheet = new Map<string, number>()
  return sheets
    .filter(({ include }) => include)
    .flatMap((sheet) => {
      const table = tables[sheet.index]
      return table ? itemsOfSheet(table, sheet, today) : []
    })
    .filter(({ sheet, number, title }) => {
      const key = `${numberKey(number)}\n${folded(title)}`
      if (!firstSheet.has(key)) firstSheet.set(key, sheet)
      return firstSheet.get(key) === sheet
    })
}
