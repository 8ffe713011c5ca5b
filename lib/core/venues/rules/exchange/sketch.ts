import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type Cell, isBlank, type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { type HallDescription, type HallSection, hallDescription, type SketchRead } from "../../schema"
import type { PlacedFixture } from "../../schema/hall-parts"
import { MAX_SEATS } from "../check/limits"
import { nextLabel } from "../row-groups"
import { type PlacedCell, sketchCells } from "./sketch-cells"
import { isSeat, type Labels, labelsOf, repeats, withCaptions } from "./sketch-labels"
import { type SketchPart, type SketchRow, sketchPart } from "./sketch-part"

type SketchRefusal =
  | { readonly code: "sketch_without_seats" }
  | { readonly code: "sketch_is_a_list" }
  | { readonly code: "sketch_too_large"; readonly count: number; readonly limit: number }
  | { readonly code: "sketch_too_many_rows"; readonly count: number; readonly limit: number }

const MAX_SECTION_ROWS = 300

/**
 * Reads a hall drawn in a spreadsheet. Non-empty cells are seats, empty columns are aisles, empty rows are cross
 * aisles. 主席台, 发言席, 门, 票箱, 柱 … have their meaning; × and 禁 are seats out of use; 一楼 or 二楼 alone in a row
 * begins a section; row labels may stand at the side. The stage may be above or below; then the sheet is turned. Uses
 * the first visible sheet with seats side by side, or else with any.
 */
export function readSketch(tables: readonly Table[], name: string): Outcome<SketchRead, SketchRefusal> {
  const visible = tables.filter((table) => !table.hidden)
  for (const { rows } of visible) {
    const count = rows.reduce((sum, row) => sum + row.filter((cell) => !isBlank(cell)).length, 0)
    if (count > 2 * MAX_SEATS) return refuse({ code: "sketch_too_large", count, limit: MAX_SEATS })
  }
  const withRowOf = (least: number): Table | undefined =>
    visible.find(({ rows }) => rows.some((row) => sketchCells([row]).filter(isSeat).length >= least))
  const sheet = withRowOf(2) ?? withRowOf(1)
  if (!sheet) return refuse({ code: "sketch_without_seats" })
  if (isList(sheet.rows)) return refuse({ code: "sketch_is_a_list" })
  const drawn = upright(sheet.rows)
  const { cells } = drawn
  const seats = cells.filter(isSeat)
  if (seats.length > MAX_SEATS) return refuse({ code: "sketch_too_large", count: seats.length, limit: MAX_SEATS })
  const { parts, labels } = partsOf(drawn)
  for (const { rows } of parts)
    if (rows.length > MAX_SECTION_ROWS)
      return refuse({ code: "sketch_too_many_rows", count: rows.length, limit: MAX_SECTION_ROWS })
  const stage = parts.find((part) => part.stage)
  const sections = parts.filter((part) => !part.stage)
  const description: HallDescription = { name: name.slice(0, 80) || "—", sections: sections.map(sectionOf) }
  if (stage) description.stage = stageOf(stage, cells)
  const formulas = seats.filter((seat) => seat.cell.formula).map((seat) => seat.at)
  // What was written about the seats, without the numbers of rows and seats.
  const ignored = [...cells.filter(({ cell }) => cell.kind === "words"), ...labels.others]
    .filter(({ text }) => text.length > 4)
    .map(({ at }) => at)
  const otherSheets = visible.filter((table) => table !== sheet && table.rows.length > 0).map((table) => table.sheet)
  const kept = parts.reduce((sum, part) => sum + part.rows.reduce((all, row) => all + row.cells.length, 0), 0)
  return accept({
    description: hallDescription.parse(description),
    notes: { seats: kept, formulas, otherSheets, ignored },
  })
}

/** A sheet with the stage at the top. `turned`: by 180 degrees, because the stage was at the bottom. */
type Upright = { cells: PlacedCell[]; turned: boolean }

function upright(rows: readonly (readonly Cell[])[]): Upright {
  const cells = withCaptions(sketchCells(rows))
  const markers = cells.filter((placed) => placed.cell.kind === "stage")
  const [stage] = markers
  const seats = cells.filter(isSeat)
  if (!stage || seats.length === 0) return { cells, turned: false }
  const width = rows.reduce((most, row) => Math.max(most, row.length), 0)
  const last = rows.length - 1
  const right = width - 1
  const moved = (to: (cell: PlacedCell) => { row: number; column: number }): PlacedCell[] =>
    cells.map((cell) => ({ ...cell, ...to(cell) })).sort((a, b) => a.row - b.row || a.column - b.column)
  const side = sideOfStage(markers, seats)
  if (side === "left")
    return { cells: moved(({ row, column }) => ({ row: column, column: last - row })), turned: false }
  if (side === "right")
    return { cells: moved(({ row, column }) => ({ row: right - column, column: row })), turned: false }
  const below = seats.filter((seat) => seat.row < stage.row).length > seats.length / 2
  if (!below) return { cells, turned: false }
  return { cells: moved(({ row, column }) => ({ row: last - row, column: right - column })), turned: true }
}

/** Whether the stage stands beside the seats: with rows before and after it, or along most of the rows. */
function sideOfStage(stage: readonly PlacedCell[], seats: readonly PlacedCell[]): "left" | "right" | null {
  const rows = [...new Set(seats.map(({ row }) => row))]
  const between = stage.some(({ row }) => row > Math.min(...rows) && row < Math.max(...rows))
  const along = stage.filter(({ row }) => rows.includes(row)).length > rows.length / 2
  if (rows.length < 2 || !(between || along)) return null
  if (seats.every(({ column }) => stage.every((marker) => column > marker.column))) return "left"
  return seats.every(({ column }) => stage.every((marker) => column < marker.column)) ? "right" : null
}

/** Headings of lists of people or meetings. A list is no hall. */
const HEADING =
  /^(?:序号|编号|姓名|性别|民族|代表团|单位|工作单位|职务|工作单位及职务|手机|电话|类别|会议|会议名称|日期|时间|开始时间|结束时间|地点|会场|区域|分区|排号|排数|行号|座号|座位号|座位数|桌号|人数|状态|name|phone|date|time|section|zone|row|seat|status)$/i
/** The heading of a column of rows. */
const ROWS = /^(?:排|排次|排号|行|行号|row)$/i

/** A list has several known headings, or a heading above each of its columns, the first of them 排: 排, 左区, 中区, 右区. */
function isList(rows: readonly (readonly Cell[])[]): boolean {
  const width = rows.reduce((most, row) => Math.max(most, row.filter((cell) => !isBlank(cell)).length), 0)
  return rows.slice(0, 15).some((row) => {
    const texts = row.flatMap((cell) => (isBlank(cell) ? [] : [textOf(cell).replace(/\s/g, "")]))
    const heads = texts.length === width && texts.length > 1 && texts.every((text) => !/\d/.test(text))
    return new Set(texts.filter((text) => HEADING.test(text))).size > 1 || (heads && ROWS.test(texts[0] ?? ""))
  })
}

type Part = { name: string; stage: boolean; rows: SketchRow[]; things: PlacedCell[] }

/** The number written above a seat (in a turned sheet: below it), or at the only other end. */
function numberOf({ row, column }: PlacedCell, { numbers }: Labels, turned: boolean): string | null {
  const rows = [...numbers.keys()].sort((a, b) => a - b)
  const near = turned ? rows.find((other) => other > row) : rows.findLast((other) => other < row)
  return numbers.get(near ?? rows[turned ? rows.length - 1 : 0] ?? -1)?.get(column) ?? null
}

/** Splits the sheet into stage and sections with labelled rows. */
function partsOf({ cells, turned }: Upright): { parts: Part[]; labels: Labels } {
  const byRow = groupedBy(cells, ({ row }) => row)
  const marker = cells.find((placed) => placed.cell.kind === "stage")
  const onStage = marker ? stageRows(byRow, marker.row, labelsOf(cells.filter(({ row }) => row !== marker.row))) : null
  const labels = labelsOf(cells.filter(({ row }) => !onStage?.has(row)))
  const stage: Part = { name: marker?.text.slice(0, 40) ?? "", stage: true, rows: [], things: [] }
  const sections: Part[] = [{ name: "", stage: false, rows: [], things: [] }]
  for (const row of [...byRow.keys()].sort((a, b) => a - b)) {
    const line = byRow.get(row) ?? []
    const [first] = line
    if (line.length === 1 && first?.cell.kind === "section") {
      sections.push({ name: first.cell.name, stage: false, rows: [], things: [] })
      continue
    }
    const part = onStage?.has(row) ? stage : (sections.at(-1) ?? stage)
    const own = line.filter((placed) => isSeat(placed) && !labels.others.has(placed))
    const unnumbered = repeats(own)
    const seated = own.filter(isSeat).map((seat): PlacedCell => {
      const label = (unnumbered ? null : seat.cell.label) ?? numberOf(seat, labels, turned)
      return { ...seat, cell: { ...seat.cell, label } }
    })
    part.things.push(...line.filter((placed) => placed.cell.kind === "fixture" || placed.cell.kind === "door"))
    const label = labels.rows.get(row) ?? nextLabel(part.rows.at(-1)?.label ?? "0") ?? String(part.rows.length + 1)
    if (seated.length > 0) part.rows.push({ sheetRow: row, label, cells: seated })
  }
  const used = sections.filter((part) => part.rows.length > 0)
  for (const part of sections) if (part.rows.length === 0) used[0]?.things.push(...part.things)
  used.forEach((part, index) => {
    part.name ||= used.length === 1 ? "一楼" : `${index + 1}区`
  })
  return { parts: [...(onStage ? [stage] : []), ...used], labels }
}

/**
 * The rows of seats next to the word 主席台, up to an empty row. Rows whose labels go on in the hall, and rows of seat
 * numbers, belong to the hall.
 */
function stageRows(
  byRow: ReadonlyMap<number, readonly PlacedCell[]>,
  marker: number,
  { rows: labels, numbers }: Labels,
): Set<number> {
  const last = Math.max(...byRow.keys())
  const named = [...labels.values()]
  const inHall = (row: number, step: 1 | -1): boolean => {
    const label = labels.get(row)
    if (label !== undefined) return named.filter((other) => other === label).length === 1
    return numbers.has(row) && byRow.has(row + step) && inHall(row + step, step)
  }
  let from = marker
  let to = marker
  while (byRow.has(from - 1) && !inHall(from - 1, -1)) from--
  while (byRow.has(to + 1) && !inHall(to + 1, 1)) to++
  // Without an empty row, only the row with the word itself belongs to the stage.
  if (to === last) [from, to] = [Math.min(from, marker), marker]
  return new Set(Array.from({ length: to - from + 1 }, (_, index) => from + index))
}

const before =
  (rows: readonly SketchRow[]) =>
  (row: SketchRow): number => {
    const above = rows[rows.indexOf(row) - 1]
    return above ? Math.min(50, Math.abs(row.sheetRow - above.sheetRow) - 1) : 0
  }

function sectionOf(part: Part): HallSection {
  const made = sketchPart(part.rows, before(part.rows))
  const top = part.rows[0]?.sheetRow ?? 0
  const at = (thing: PlacedCell) => ({ x: round(made.xOf(thing.column)), y: thing.row - top + 0.5 })
  const doors = part.things.flatMap((thing) =>
    thing.cell.kind === "door" ? [{ name: thing.cell.name, ...at(thing), side: sideOf(thing, part) }] : [],
  )
  return { name: part.name.slice(0, 40), ...described(made), doors, fixtures: fixturesOf(part, at) }
}

function stageOf(part: Part, cells: readonly PlacedCell[]): NonNullable<HallDescription["stage"]> {
  const rows = part.rows.map((row, index) => ({ ...row, label: String(part.rows.length - index) })).reverse()
  const made = sketchPart(rows, before(rows))
  const top = part.rows[0]?.sheetRow ?? 0
  const at = (thing: PlacedCell) => ({ x: round(made.xOf(thing.column)), y: thing.row - top + 0.5 })
  const lectern = cells.find((placed) => placed.cell.kind === "lectern")
  const seats = cells.filter(isSeat).map((seat) => seat.column)
  const middle = (Math.min(...seats) + Math.max(...seats)) / 2
  const side = !lectern
    ? "none"
    : Math.abs(lectern.column - middle) < 1.5
      ? "center"
      : lectern.column < middle
        ? "left"
        : "right"
  return { name: part.name, ...described(made), fixtures: fixturesOf(part, at), lectern: side }
}

const described = ({ rows, numbering, marks }: SketchPart) => ({ rows, numbering, marks })
const round = (value: number): number => Math.round(value * 10) / 10

const fixturesOf = (part: Part, at: (thing: PlacedCell) => { x: number; y: number }): PlacedFixture[] =>
  part.things.flatMap((thing) =>
    thing.cell.kind === "fixture"
      ? [{ kind: thing.cell.fixture, name: isBareWord(thing.cell.name) ? "" : thing.cell.name, ...at(thing) }]
      : [],
  )

/** A word that only describes the thing is not used as its name. */
const isBareWord = (name: string): boolean => /^(投?票箱|柱子?|立柱|调音台|屏幕?|大屏|旗)$/.test(name)

function sideOf(door: PlacedCell, part: Part): "left" | "right" | "back" | "front" {
  if (door.row > (part.rows.at(-1)?.sheetRow ?? 0)) return "back"
  if (door.row < (part.rows[0]?.sheetRow ?? 0)) return "front"
  const columns = part.rows.flatMap((row) => row.cells.map((cell) => cell.column))
  return columns.some((column) => column < door.column) ? "right" : "left"
}
