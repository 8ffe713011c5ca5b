import {
  type Cell,
  type FieldSpec,
  isBlank,
  isDayHeading,
  type Mapping,
  mapColumns,
  normaliseHeader,
  textOf,
} from "./sheet"

/**
 * One row below the header, or one part of it where the same columns stand side by side (`block` from 1 then). `row` is
 * the row number shown in the spreadsheet (1-based). `alone`: the text of a row that has nothing else, e.g. a day above
 * its meetings or a remark below the list. `cell`: where in its row it stands (C5), where one row has many. `part`: from 1
 * for the further entries of a row that was taken apart, such as the second name in a cell.
 */
export type SheetRecord = {
  row: number
  block?: number
  part?: number
  cell?: string
  cells: Readonly<Record<string, Cell>>
  alone?: string
}

type Rows = readonly (readonly Cell[])[]

const sameHeading = (a: Cell | undefined, b: Cell | undefined): boolean => {
  const first = textOf(a)
  const other = textOf(b)
  return first !== "" && other !== "" && first.length < 100 && normaliseHeader(first) === normaliseHeader(other)
}

/**
 * The mappings of a header row that repeats the same columns to the right (序号 姓名 单位 序号 姓名 单位). Each block has its own
 * columns and no others. Columns to the left of what repeats belong to all of them.
 */
function sideBySide(header: readonly Cell[], mapping: Mapping, fields: readonly FieldSpec[]): Mapping[] {
  const anchor = fields.find((field) => field.required && field.key in mapping)
  const first = anchor ? mapping[anchor.key] : undefined
  if (first === undefined) return [mapping]
  const taken = new Set(Object.values(mapping))
  const further = header.flatMap((cell, column) =>
    column > first && !taken.has(column) && sameHeading(cell, header[first]) ? [column] : [],
  )
  const [second] = further
  if (second === undefined) return [mapping]
  // How many columns of a block stand before its anchor.
  let lead = 0
  while (second - lead - 1 > first && sameHeading(header[first - lead - 1], header[second - lead - 1])) lead += 1
  const starts = [first, ...further].map((column) => column - lead)
  return starts.map((start, block) => {
    const end = starts[block + 1] ?? Number.POSITIVE_INFINITY
    const inBlock = (column: number): boolean => column >= start && column < end
    const columns = Object.entries(mapping).map(([key, column]): [string, number] => {
      if (inBlock(column) || column < first - lead) return [key, column]
      return [key, header.findIndex((cell, at) => inBlock(at) && sameHeading(cell, header[column]))]
    })
    return Object.fromEntries(columns.filter(([, column]) => column >= 0))
  })
}

/** All columns that are read, also those of further lists to the right. */
export const columnsRead = (header: readonly Cell[], mapping: Mapping, fields: readonly FieldSpec[]): Set<number> =>
  new Set(sideBySide(header, mapping, fields).flatMap((columns) => Object.values(columns)))

/**
 * Recognises a further header row inside a list: another block of the same kind, or the header of the next page. A meeting
 * called 会议 in a room called 会议室 is none: a header has no numbers, and about as many columns as the first (`columns`).
 */
function headerFinder(rows: Rows, fields: readonly FieldSpec[], columns: number): (index: number) => Mapping | null {
  const required = fields.filter((field) => field.required)
  const words = new Set(required.flatMap((field) => field.synonyms))
  return (index) => {
    const row = rows[index] ?? []
    if (!row.some((cell) => typeof cell === "string" && cell.length < 24 && words.has(cell.trim()))) return null
    if (row.some((cell) => !isBlank(cell) && (typeof cell !== "string" || /\d/.test(cell)))) return null
    const { mapping, score, unmapped } = mapColumns(rows, index, fields)
    const found = Object.keys(mapping).length
    const whole = required.every(({ key }) => key in mapping)
    return whole && found >= Math.max(2, columns * 0.6) && score >= 2 * found && unmapped.length <= found
      ? mapping
      : null
  }
}

const PART_OF_DAY = /^(?:上午|中午|下午|晚上)$/

/**
 * 上午 and 下午, or days, above two groups of columns: what stands in a group belongs to that time. The last heading of the
 * row above at or before the first column of the group.
 */
function timeAbove(above: readonly Cell[], columns: Mapping, others: readonly Mapping[]): Record<string, Cell> {
  const own = Object.values(columns).filter(
    (column) => !others.some((mapping) => Object.values(mapping).includes(column)),
  )
  const heading = above.slice(0, Math.min(...own) + 1).findLast((cell) => !isBlank(cell))
  const text = textOf(heading).trim()
  if (PART_OF_DAY.test(text)) return { period: text }
  return others.length > 0 && isDayHeading(text) ? { day: text } : {}
}

const DITTO = /^(?:[〃″]+|"{1,2}|同上|同前|ditto)$/i

export const isDitto = (cell: Cell): boolean => typeof cell === "string" && cell.length < 8 && DITTO.test(cell.trim())

/** Replaces 同上 and 〃 by what stands above. */
function withoutDitto(cells: Record<string, Cell>, above: Readonly<Record<string, Cell>>): Record<string, Cell> {
  for (const [key, cell] of Object.entries(cells))
    if (isDitto(cell) && !isBlank(above[key])) cells[key] = above[key] ?? null
  return cells
}

const REMARK =
  /^(?:[※★*#●]|```|~~~|(?:合计|总计|共计|小计|说明|备注|附注|注|附件|填表人?|填报人?|制表人?|审核人?|联系人|联系电话|打印日期|制表日期|抄送|印发)(?:[:：\s（(\d]|$|共))/u

/** True for a line that belongs to the sheet and not to its list: 合计 12 人, 注：…, 填表人：…. */
export const isRemark = (text: string): boolean => REMARK.test(text)

/** True for the last line of a list that counts it: 合计, 12 人. */
export function isTotal({ cells }: Pick<SheetRecord, "cells">): boolean {
  return Object.values(cells).some((cell) => /^(?:合计|总计|小计|共计|total)[:：]?$/i.test(textOf(cell).trim()))
}

function aloneIn(row: readonly Cell[]): string | undefined {
  const filled = row.filter((cell) => !isBlank(cell))
  return filled.length === 1 ? textOf(filled[0]).trim() : undefined
}

/**
 * The rows below the header as records by field, block after block. Rows that are blank in every mapped column are left
 * out, except those with one text only (`alone`) when `lone` is set. Header rows inside the list give new columns.
 */
export function readRows(
  rows: Rows,
  headerRow: number,
  mapping: Mapping,
  fields: readonly FieldSpec[] = [],
  lone = false,
): SheetRecord[] {
  const headerAt = headerFinder(rows, fields, Object.keys(mapping).length)
  const blocks: SheetRecord[][] = []
  const unmapped = new Set(fields.flatMap(({ key }) => (key in mapping ? [] : key)))
  let mappings = sideBySide(rows[headerRow] ?? [], mapping, fields)
  let parts: Record<string, Cell>[] = []
  const findParts = (header: number): void => {
    const others = (columns: Mapping): Mapping[] => mappings.filter((other) => other !== columns)
    parts = mappings.map((columns) => {
      const found = Object.entries(timeAbove(rows[header - 1] ?? [], columns, others(columns)))
      return Object.fromEntries(found.filter(([key]) => unmapped.has(key)))
    })
  }
  findParts(headerRow)
  let above: Record<string, Cell>[] = []
  for (let index = headerRow + 1; index < rows.length; index++) {
    const row = rows[index] ?? []
    const next = headerAt(index)
    if (next) {
      const same = row.every((cell, column) => isBlank(cell) || sameHeading(cell, rows[headerRow]?.[column]))
      if (!same) {
        mappings = sideBySide(row, next, fields)
        findParts(index)
      }
      above = []
      continue
    }
    const alone = aloneIn(row)
    for (const [block, columns] of mappings.entries()) {
      const entries = Object.entries(columns)
      const own = block === 0 ? entries : entries.filter(([key, column]) => mappings[0]?.[key] !== column)
      const blank = own.every(([, column]) => isBlank(row[column]))
      if (blank && !(lone && alone !== undefined && block === 0)) continue
      const read = Object.fromEntries(entries.map(([key, column]): [string, Cell] => [key, row[column] ?? null]))
      Object.assign(read, parts[block])
      const cells = withoutDitto(read, above[block] ?? {})
      above[block] = cells
      const part = block > 0 ? { block } : {}
      const records = blocks[block] ?? []
      records.push({ row: index + 1, ...part, cells, ...(alone === undefined ? {} : { alone }) })
      blocks[block] = records
    }
  }
  return blocks.flat()
}
