/**
 * Spreadsheets as the rest of the program sees them: rows of plain cells.
 */

import type { FileNote } from "@/lib/kernel/file-note"
import type { Refusal } from "@/lib/kernel/outcome"
import type { Looks } from "./looks"

/**
 * A formula without a usable result: none was stored with it, or an error (#N/A). Formulas are never evaluated; where a
 * result is stored, the cell is that result.
 */
export type FormulaCell = { readonly formula: true; readonly text: string }
/** Dates arrive as "2027-01-12", times as "08:00", both together as "2027-01-12 08:00". Null = blank. */
export type Cell = string | number | boolean | FormulaCell | null
/** Merged cells: the first row and column (0 = row 1, column A), and how many there are of each. */
export type Area = { row: number; column: number; rows: number; columns: number }
/**
 * One sheet. `rows[0]` is row 1 of the spreadsheet; blank rows are empty arrays. `notes`: what was assumed while reading
 * its cells. `lines`: the rows as they were typed, where the cells were only cut out of a text at commas or spaces.
 */
export type Table = Looks & {
  sheet: string
  rows: Cell[][]
  hidden?: boolean
  notes?: readonly FileNote[]
  merges?: readonly Area[]
  lines?: readonly string[]
  /** Why it was not read. It has no rows then. */
  refusal?: Refusal
  /** Absent for a workbook, and for text that is valid UTF-8. */
  decoding?: Decoding
}
/** The encoding in which a text file was read, and a few of its words in each encoding that the user may choose instead. */
export type Decoding = {
  readonly encoding: string
  readonly samples: readonly { readonly encoding: string; readonly text: string }[]
}

export const isFormula = (cell: Cell | undefined): cell is FormulaCell => typeof cell === "object" && cell !== null

/** The cell as text: numbers without exponent or trailing ".0" (phones keep their digits), formulas as their source. */
export function textOf(cell: Cell | undefined): string {
  if (cell === null || cell === undefined) return ""
  if (typeof cell === "string") return cell
  if (typeof cell === "boolean") return cell ? "TRUE" : "FALSE"
  if (typeof cell === "number")
    return Number.isInteger(cell) && !Number.isSafeInteger(cell) ? cell.toFixed(0) : String(cell)
  return cell.text
}

export const isBlank = (cell: Cell | undefined): boolean =>
  cell === null || cell === undefined || (typeof cell === "string" && cell.trim() === "")

/** Each row as one line of text, for a sheet that is no table: names, or a schedule, written one below the other. */
export const linesOf = ({ rows, lines }: Table): readonly string[] =>
  lines ?? rows.map((cells) => cells.map(textOf).join("\t"))

/** True for what offices write into a cell to which nothing applies: 无, —, /. Na is a name. */
export const saysNone = (text: string): boolean => /^(?:无|暂无|没有|[-—–－/／\\]+|[Nn]\/[Aa]|NA|na)$/.test(text.trim())

/** What a failed formula leaves behind where a sheet is pasted or saved as text. */
export const isErrorText = (text: string): boolean =>
  /^#(?:N\/A|(?:DIV\/0|REF|VALUE|NUM|NULL|SPILL)!|NAME\?|#{2,})$/.test(text)

/** Column name as shown in a spreadsheet: 0 → "A", 27 → "AB". */
export function columnName(index: number): string {
  let name = ""
  for (let n = index + 1; n > 0; n = Math.floor((n - 1) / 26)) name = String.fromCharCode(65 + ((n - 1) % 26)) + name
  return name
}

/** The address of a cell by its row and column from 0: 1, 0 → "A2". */
export const cellName = (row: number, column: number): string => `${columnName(column)}${row + 1}`

/** Questionnaires number their questions and address the reader: 1、您的姓名：, Q2_请填写您的单位. */
const QUESTION =
  /^\s*(?:(?:q\s*)?\d{1,2}\s*[.、:)_]\s*(?!\d))?(?:请(?:您)?(?:填写|选择|输入|提供)?)?(?:[您你](?:所在)?的?)?(?=\S)/i

/** A heading with its remarks in brackets. Longer cells are none, and are not looked at. */
const MAX_WRITTEN = 120

const withoutRemarks = (text: string): string =>
  text
    .replace(/\([^()]*\)|\[[^[\]]*\]|【[^【】]*】|〔[^〔〕]*〕/g, "")
    .replace(/[\s:;,.*/、，。：；·\-_—]+/g, "")
    .toLowerCase()

/**
 * Normalises a heading: removes spaces, line breaks, remarks in brackets, punctuation and character width. "手
 * 机\n（必填）*" → "手机", "1、您的姓名：" → "姓名". Text that is too long for a heading stays as it is.
 */
export const normaliseHeader = (text: string): string =>
  text.length > MAX_WRITTEN ? text : withoutRemarks(text.normalize("NFKC").replace(QUESTION, ""))

const DAY = /^(?=.*(?:\d\s*[日号]|\d{4}-\d\d-\d\d|星期|周))[\d年月日号星期周一二三四五六天\s()（）/.-]{2,24}$/

/** True for 3月2日（星期一）, 周一 and 2026-03-02 above a group of columns: it is no part of their headings. */
export const isDayHeading = (text: string): boolean => DAY.test(text) && !/^(?:星期|周|日期?)$/.test(text)
