/**
 * Spreadsheets as the rest of the program sees them: rows of plain cells, and the detection of the table in them. All
 * imports read their files through this module.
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
}

/** `unless`: a heading with one of these words is not this field, although it contains one of its names (提醒时间). */
export type FieldSpec = {
  key: string
  synonyms: readonly string[]
  required?: boolean
  unless?: readonly string[]
  /** A column without a heading is this field when all its cells are such texts (上午, 下午). */
  cells?: RegExp
}
/** Field key → column index (0 = A). */
export type Mapping = Readonly<Record<string, number>>
export type DetectedTable = {
  /** Index into the rows (0 = row 1); -1 when no header was found. */
  headerRow: number
  mapping: Mapping
  /** Columns that have a heading but no field. */
  unmapped: { column: number; header: string }[]
  /** Sum over the mapped columns: 3 exact, 2 after normalising, 1 contained. 0 = no table. */
  score: number
}

const HEADER_SEARCH_ROWS = 15

export const isFormula = (cell: Cell | undefined): cell is FormulaCell => typeof cell === "object" && cell !== null

/** The cell as text: numbers without exponent or trailing ".0" (phones keep their digits), formulas as their source. */
export function textOf(cell: Cell | undefined): string {
  if (cell === null || cell === undefined) return ""
  if (typeof cell === "string") return cell
  if (typeof cell === "boolean") return cell ? "TRUE" : "FALSE"
  if (typeof cell === "number") return Number.isInteger(cell) ? cell.toFixed(0) : String(cell)
  return cell.text
}

export const isBlank = (cell: Cell | undefined): boolean =>
  cell === null || cell === undefined || (typeof cell === "string" && cell.trim() === "")

/** Each row as one line of text, for a sheet that is no table: names, or a schedule, written one below the other. */
export const linesOf = ({ rows, lines }: Table): readonly string[] =>
  lines ?? rows.map((cells) => cells.map(textOf).join("\t"))

/** True for what offices write into a cell to which nothing applies: 无, —, /. Na is a name. */
export const saysNone = (text: string): boolean => /^(?:无|暂无|没有|[-—–－/／\\]+|[Nn]\/[Aa]|NA|na)$/.test(text.trim())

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

/** Longer text is not a heading but a title or a remark. */
const MAX_HEADING = 24

type Match = { key: string; column: number; grade: number; length: number; order: number }

const textAt = (row: readonly Cell[], column: number): string => {
  const cell = row[column]
  return typeof cell === "string" && cell.length <= MAX_WRITTEN ? cell.trim() : ""
}

const DAY = /^(?=.*(?:\d\s*[日号]|\d{4}-\d\d-\d\d|星期|周))[\d年月日号星期周一二三四五六天\s()（）/.-]{2,24}$/

/** True for 3月2日（星期一）, 周一 and 2026-03-02 above a group of columns: it is no part of their headings. */
export const isDayHeading = (text: string): boolean => DAY.test(text) && !/^(?:星期|周|日期?)$/.test(text)

/**
 * The headings of each column. Under a row of headings there may be a second one that divides some of them: 时间 above
 * 开始 and 结束, or 开始 above 日期 and 时间. Then a column also has both words, and an undivided column the upper one.
 */
function headingsOf(row: readonly Cell[], above: readonly Cell[], words: ReadonlySet<string>): string[][] {
  const own = Array.from({ length: Math.max(row.length, above.length) }, (_, column) => textAt(row, column))
  const divides =
    row.every(
      (cell) => isBlank(cell) || (typeof cell === "string" && cell.length <= MAX_WRITTEN && !/\d/.test(cell)),
    ) && own.some((text) => text !== "" && words.has(normaliseHeader(text)))
  let group = ""
  return own.map((text, column) => {
    const written = textAt(above, column)
    const upper = isDayHeading(written) ? "" : written
    if (written !== "") group = upper
    if (!divides) return [text]
    return text === "" ? [upper] : [text, group === text ? "" : group + text]
  })
}

const LATIN = /^[\x20-\x7e]+$/

/** 会议室 is a room, and no 会议 with something behind it. */
const ROOMS = /会议[室厅]/g

/** A heading may contain a name in Chinese anywhere, in English only as whole words: "Reminder on/off" has no "No". */
function contains(header: string, normal: string, word: string, plain: string): boolean {
  if (plain.length < 2 || !normal.includes(plain)) return false
  if (!LATIN.test(word)) return plain !== "会议" || normal.replace(ROOMS, "").includes(plain)
  const spaced = ` ${header
    .normalize("NFKC")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, " ")
    .trim()} `
  return spaced.includes(` ${word.toLowerCase()} `)
}

/** Where a list stands twice side by side, a heading of the second is no other field than it is in the first. */
function withoutRepeats(matches: Match[], row: readonly Cell[], fields: readonly FieldSpec[]): Match[] {
  const repeats = ({ column }: Match): boolean => {
    const heading = normaliseHeader(textAt(row, column))
    return heading !== "" && row.findIndex((_, at) => normaliseHeader(textAt(row, at)) === heading) < column
  }
  const anchor = fields.find(({ required }) => required)?.key
  const twice = matches.some((match) => match.key === anchor && match.grade > 1 && repeats(match))
  return twice ? matches.filter((match) => !repeats(match)) : matches
}

function matchesOf(
  row: readonly Cell[],
  above: readonly Cell[],
  fields: readonly FieldSpec[],
  plain: ReadonlyMap<string, string[]>,
): Match[] {
  const found: Match[] = []
  const look = (header: string, column: number): void => {
    const normal = header === "" ? "" : normaliseHeader(header)
    if (normal === "" || normal.length > MAX_HEADING) return
    for (const [order, field] of fields.entries()) {
      const words = plain.get(field.key) ?? []
      const exact = field.synonyms.indexOf(header)
      if (exact >= 0) {
        found.push({ key: field.key, column, grade: 3, length: header.length, order: exact })
        continue
      }
      const same = words.indexOf(normal)
      if (same >= 0) {
        found.push({ key: field.key, column, grade: 2, length: normal.length, order: same })
        continue
      }
      if (field.unless?.some((word) => normal.includes(word))) continue
      const part = field.synonyms.filter((word, index) => contains(header, normal, word, words[index] ?? ""))
      const longest = part.reduce((best, word) => Math.max(best, word.length), 0)
      if (longest > 0) found.push({ key: field.key, column, grade: 1, length: longest, order: order + 100 })
    }
  }
  for (const [column, headings] of headingsOf(row, above, new Set([...plain.values()].flat())).entries())
    for (const heading of headings) look(heading, column)
  return withoutRepeats(found, row, fields).sort(
    (a, b) => b.grade - a.grade || b.length - a.length || a.order - b.order || a.column - b.column,
  )
}

/**
 * Maps each column to at most one field and each field to at most one column, best matches first. A required field without
 * a column takes one that was given to another field: without 会议名称, the column 内容 names the meetings.
 */
function assign(
  matches: readonly Match[],
  fields: readonly FieldSpec[],
): { mapping: Record<string, number>; score: number } {
  const mapping: Record<string, number> = {}
  const taken = new Map<number, Match>()
  let score = 0
  const take = (match: Match): void => {
    mapping[match.key] = match.column
    taken.set(match.column, match)
    score += match.grade
  }
  for (const match of matches) if (!(match.key in mapping) && !taken.has(match.column)) take(match)
  const needed = fields.filter((field) => field.required).map((field) => field.key)
  for (const key of needed) {
    const match = matches.find((candidate) => candidate.key === key && candidate.grade > 1)
    const other = match && taken.get(match.column)
    if (key in mapping || !match || !other || needed.includes(other.key)) continue
    delete mapping[other.key]
    score -= other.grade
    take(match)
  }
  return { mapping, score }
}

const CELLS_LOOKED_AT = 60

/** Fields that are told by the cells of a column without a heading. */
function byCells(
  rows: readonly (readonly Cell[])[],
  headerRow: number,
  fields: readonly FieldSpec[],
  mapping: Mapping,
): Mapping {
  const found: Record<string, number> = {}
  const header = rows[headerRow] ?? []
  for (const { key, cells } of fields) {
    if (!cells || key in mapping) continue
    const below = rows.slice(headerRow + 1, headerRow + 1 + CELLS_LOOKED_AT)
    const column = header.findIndex((_, at) => {
      if (!isBlank(header[at]) || Object.values(mapping).includes(at)) return false
      const texts = below.flatMap((row) => (isBlank(row[at]) ? [] : [textOf(row[at]).trim()]))
      return texts.length > 0 && texts.every((text) => cells.test(text))
    })
    if (column >= 0) found[key] = column
  }
  return found
}

/** Maps the columns of a header row chosen by the user. `headerRow` is an index into the rows. */
export function mapColumns(
  rows: readonly (readonly Cell[])[],
  headerRow: number,
  fields: readonly FieldSpec[],
): DetectedTable {
  const plain = new Map(fields.map((field) => [field.key, field.synonyms.map(normaliseHeader)]))
  const row = rows[headerRow] ?? []
  const { mapping: named, score } = assign(matchesOf(row, rows[headerRow - 1] ?? [], fields, plain), fields)
  const mapping = score > 0 ? { ...named, ...byCells(rows, headerRow, fields, named) } : named
  const used = new Set(Object.values(mapping))
  const unmapped = row.flatMap((cell, column) =>
    used.has(column) || isBlank(cell) ? [] : [{ column, header: textOf(cell).trim() }],
  )
  return { headerRow, mapping, unmapped, score }
}

/**
 * Finds the header among the first 15 rows: the row whose cells match the most fields, with required fields counting
 * more. Returns `score` 0 and `headerRow` -1 when there is none.
 */
export function detectTable(rows: readonly (readonly Cell[])[], fields: readonly FieldSpec[]): DetectedTable {
  const required = new Set(fields.filter((field) => field.required).map((field) => field.key))
  let best: DetectedTable = { headerRow: -1, mapping: {}, unmapped: [], score: 0 }
  let bestWeight = 0
  const last = Math.min(rows.length, HEADER_SEARCH_ROWS)
  for (let index = 0; index < last; index++) {
    const found = mapColumns(rows, index, fields)
    const keys = Object.keys(found.mapping)
    // A single column whose heading merely contains a known word is a title or a remark.
    if (keys.length < 2 && found.score < 2) continue
    const weight = found.score + 3 * keys.filter((key) => required.has(key)).length
    if (weight > bestWeight) {
      best = found
      bestWeight = weight
    }
  }
  return best
}
