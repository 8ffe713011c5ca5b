import { HEAD_ROWS, headOf, type SheetChoice, type SheetInfo } from "@/lib/kernel/sheets/import"
import { columnsRead, isRemark } from "@/lib/kernel/sheets/records"
import { type Cell, detectTable, isBlank, mapColumns, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { isChain, wordsOf } from "@/lib/kernel/words"
import type { Category } from "../../schema"
import { columnsByContent } from "./by-content"
import { categoryIn } from "./category"
import { PEOPLE_FIELDS } from "./fields"
import { isNameList } from "./name-lines"
import { nameLinesOf } from "./records"
import { kindOfWord, NUMBERING } from "./words"

/**
 * The category by the sheet's name, else by the title above the header, else by a column that only one category has.
 */
function categoryOf(table: Table, headerRow: number): Category {
  const title = table.rows
    .slice(0, Math.max(0, headerRow))
    .map((row) => row.map(textOf).join(" "))
    .join(" ")
  const header = (table.rows[headerRow] ?? []).map(textOf).join(" ")
  return (
    categoryIn(table.sheet) ??
    categoryIn(title) ??
    (/工作组/.test(header) ? "STAFF" : null) ??
    categoryIn(header) ??
    "DEPUTY"
  )
}

const rowsUnder = (rows: readonly (readonly Cell[])[], headerRow: number): number =>
  rows.slice(headerRow + 1).filter((row) => row.some((cell) => !isBlank(cell))).length

function infoOf(table: Table, choice: SheetChoice): SheetInfo {
  const { headerRow, mapping, include } = choice
  const read = columnsRead(table.rows[headerRow] ?? [], mapping, PEOPLE_FIELDS)
  return {
    ...choice,
    name: table.sheet,
    hidden: table.hidden ?? false,
    rowCount: headerRow < 0 && !include ? 0 : rowsUnder(table.rows, headerRow),
    head: headOf(table.rows.slice(0, Math.max(HEAD_ROWS, 1)), (cell) => textOf(cell as Cell)),
    unmapped: mapColumns(table.rows, headerRow, []).unmapped.filter(({ column }) => !read.has(column)),
  }
}

/** True for typed lines in which something looks like a header, and what stands below it is not in its columns. */
function isOnlyLines({ rows, lines, notes = [] }: Table, headerRow: number): boolean {
  if (!lines) return false
  if (isChain(lines) || notes.some(({ code }) => code === "uneven_lines")) return true
  const isMoreThanName = (line: string, index: number): boolean =>
    NUMBERING.test(line) ||
    /[:：]|\p{Script=Han}[\s,，]*\d{7}/u.test(line) ||
    (/\p{Script=Han}/u.test(line) && (rows[index]?.length ?? 0) > 1) ||
    wordsOf(line)
      .slice(1)
      .some((word) => ["unit", "groupName", "sex"].includes(kindOfWord(word)))
  return (
    rows[headerRow]?.length === 1 &&
    lines.some((line, index) => index > headerRow && !isRemark(line) && isMoreThanName(line, index))
  )
}

function headerOf(table: Table): Pick<SheetChoice, "headerRow" | "mapping"> {
  const { headerRow, mapping } = detectTable(table.rows, PEOPLE_FIELDS)
  return isOnlyLines(table, headerRow) ? { headerRow: -1, mapping: {} } : { headerRow, mapping }
}

/**
 * The detected sheets of a file. Hidden sheets and sheets without a name column are deselected at first. Where no sheet has
 * such a column, names are told by their look.
 */
export function guessSheets(tables: readonly Table[]): SheetInfo[] {
  const headers = tables.map(headerOf)
  const headless = !headers.some(({ mapping }, index) => "name" in mapping && !tables[index]?.hidden)
  return tables.map((table, index) => {
    const { headerRow = -1, mapping = {} } = headers[index] ?? {}
    if (headless && !table.hidden && Object.keys(mapping).length < 2) {
      const columns = columnsByContent(table)
      if ("name" in columns || isNameList(nameLinesOf(table)))
        return infoOf(table, { index, include: true, kind: categoryOf(table, -1), headerRow: -1, mapping: columns })
    }
    const include = "name" in mapping && table.hidden !== true && rowsUnder(table.rows, headerRow) > 0
    return infoOf(table, { index, include, kind: categoryOf(table, headerRow), headerRow, mapping })
  })
}

/** The sheets as chosen by the user. A header row without chosen columns is mapped by its headings. */
export function chosenSheets(tables: readonly Table[], choices: readonly SheetChoice[]): SheetInfo[] {
  return guessSheets(tables).map((guess) => {
    const choice = choices.find(({ index }) => index === guess.index)
    const table = tables[guess.index]
    if (!choice || !table) return guess
    const moved = choice.headerRow !== guess.headerRow && Object.keys(choice.mapping).length === 0
    if (!moved) return infoOf(table, choice)
    const { headerRow } = choice
    const mapping = headerRow < 0 ? columnsByContent(table) : mapColumns(table.rows, headerRow, PEOPLE_FIELDS).mapping
    return infoOf(table, { ...choice, mapping })
  })
}
