import { numberOf } from "@/lib/kernel/chinese-number"
import type { CellProblem, SheetInfo } from "@/lib/kernel/sheets/import"
import { isRemark, isTotal, readRows, type SheetRecord } from "@/lib/kernel/sheets/records"
import { type FieldSpec, isBlank, isFormula, saysNone, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { LABEL_LIMIT, MOST_BEDS, NAME_LIMIT } from "../../schema"
import { floorOf, roomNumberOf } from "../labels"

/** A row of a file with what is wrong with it. `hotel`: the one that its sheet is about, or "". */
export type Line = SheetRecord & { readonly sheet: number; readonly hotel: string; readonly problems: CellProblem[] }

export function complain(line: Line, field: string | null, code: string, data: CellProblem["data"] = {}): null {
  line.problems.push({ field, code, severity: "error", data })
  return null
}

export function remark(line: Line, field: string | null, code: string, data: CellProblem["data"] = {}): void {
  line.problems.push({ field, code, severity: "warning", data })
}

/** The text of a cell on one line. "" for a dash or 无. */
export function textIn(line: Line, field: string, limit = NAME_LIMIT): string {
  const cell = line.cells[field]
  const text = textOf(cell).replace(/\s+/gu, " ").trim()
  if (isFormula(cell)) complain(line, field, "formula_cell")
  else if (text.length > limit) complain(line, field, "too_long", { limit })
  else if (!saysNone(text)) return text
  return ""
}

/** A tick, 是, or one of the column's own words. Null for an empty cell. */
export function tickIn(line: Line, field: string, yes: RegExp, no: RegExp): boolean | null {
  const value = textIn(line, field)
  if (value === "") return null
  const ticked = yesOrNo(value, "needed") ?? (no.test(value) ? false : yes.test(value) ? true : null)
  return ticked ?? complain(line, field, "unknown_value", { value })
}

export const stepFreeIn = (line: Line): boolean | null =>
  tickIn(line, "stepFree", /^(?:需要?)?(?:无障碍(?:房间?|客房)?|轮椅|accessible)$/iu, /^普通(?:房间?)?$/u)

export function countIn(text: string, units: string): number | null {
  const [, figure] =
    new RegExp(`^(\\d{1,4}|[零一二两三四五六七八九十]{1,3})(?:\\.0+)? ?(?:${units})?$`, "iu").exec(
      text.normalize("NFKC"),
    ) ?? []
  const number = figure && numberOf(figure)
  return number ? Number(number) : null
}

function bedsOfKind(kind: string): number | null {
  const [, figure] = /([\d一二两三四五六七八])\s*(?:人|床)/u.exec(kind.normalize("NFKC")) ?? []
  if (figure) return countIn(figure, "")
  if (/单人?间|单人房|大床|套[房间]|single|suite|king|queen/iu.test(kind)) return 1
  if (/标[准间双]|双[人床]|twin|double|standard/iu.test(kind)) return 2
  return /triple/i.test(kind) ? 3 : null
}

/** The beds of a row's room by their number, or else by the kind of room. Null when the row tells neither. */
export function bedsIn(line: Line): number | null {
  const value = textIn(line, "beds")
  if (value === "") return bedsOfKind(textIn(line, "kind"))
  const beds = countIn(value, "[张个]?床位?|[张个人]|beds?") ?? bedsOfKind(value)
  return beds !== null && beds <= MOST_BEDS
    ? beds
    : complain(line, "beds", "beds_unreadable", { value, most: MOST_BEDS })
}

export function placeIn(line: Line): { hotel: string; floor: string; number: string } {
  const number = roomNumberOf(textIn(line, "room", LABEL_LIMIT))
  return {
    hotel: textIn(line, "hotel") || line.hotel,
    number,
    floor: floorOf(textIn(line, "floor", LABEL_LIMIT), number),
  }
}

/** The hotel that the name of a sheet or the title above its header begins with. */
function hotelOf({ sheet, rows }: Table, headerRow: number): string {
  const titles = rows.slice(0, Math.max(0, headerRow)).flat().map(textOf)
  const names = [sheet, ...titles].map((text) =>
    /(?:^|[\s（(：:—])([\p{L}\d]{2,12}?(?:宾馆|酒店|饭店|招待所|山庄|大厦))/u.exec(text.slice(0, 200)),
  )
  return names.find((found) => found)?.[1] ?? ""
}

/** Cells that are merged downwards hold for each of their rows. A name does not: it is one person. */
function unmerged({ rows, merges = [] }: Table, { headerRow, mapping }: SheetInfo): Table["rows"] {
  const filled = rows.map((cells) => [...cells])
  for (const { row, column, rows: height } of merges) {
    if (row <= headerRow || column === mapping.name) continue
    for (const cells of filled.slice(row + 1, row + height))
      if (cells.some((cell) => !isBlank(cell))) cells[column] = rows[row]?.[column] ?? null
  }
  return filled
}

/** The rows of the chosen sheets, without totals and remarks. A hotel holds until the next is named. */
export function linesOf(tables: readonly Table[], sheets: readonly SheetInfo[], fields: readonly FieldSpec[]): Line[] {
  return sheets.flatMap((sheet) => {
    const table = tables[sheet.index]
    if (!table || !sheet.include || sheet.headerRow < 0) return []
    let hotel = sheet.kind || hotelOf(table, sheet.headerRow)
    return readRows(unmerged(table, sheet), sheet.headerRow, sheet.mapping, fields)
      .filter(
        (record) =>
          !isTotal({ cells: Object.fromEntries((table.rows[record.row - 1] ?? []).entries()) }) &&
          !isRemark(record.alone ?? ""),
      )
      .map((record) => {
        hotel = textOf(record.cells.hotel).trim().slice(0, NAME_LIMIT) || hotel
        return { ...record, sheet: sheet.index, hotel, problems: [] }
      })
  })
}
