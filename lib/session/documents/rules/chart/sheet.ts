import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { usesChineseScript } from "@/lib/kernel/locale"
import { ems } from "../fit"
import { headOf, type Paper, peopleById, placeWords, timeWords, toldApart } from "../paper"
import { type ChartChoice, type DrawnHall, drawnHall } from "./drawn"
import { looksFor } from "./looks"
import { chartScale } from "./scale"
import { isAroundTable } from "./table-seats"
import { unitOnChart } from "./units"

/** Has the structure that lib/platform/xlsx/layout.ts writes. */
export type ChartSheet = {
  name: string
  widths: number[]
  heights: number[]
  cells: {
    column: number
    row: number
    columns?: number
    text: string
    fill?: string
    line?: string
    bold?: boolean
    size?: number
  }[]
  paper: "a3" | "a4"
  landscape: boolean
  foot: string
}

const SEAT_WIDTH = 8.5
/** For seats that also name a unit. */
const WIDE_SEAT = 12
const WIDE_SEAT_POINTS = 67
const SEAT_HEIGHT = 30
/** Points of a line in a seat, and characters of a column's width that an em takes. */
const TEXT_LINE = 14
const EM_WIDTH = 2
const STAGE_FILL = "#e9e5dc"
const LINE = "#b9b2a4"
/** Rows above the hall, for title and subtitle. */
const HEAD_ROWS = 2

type Place = { column: number; row: number }

/**
 * Gives every seat a cell of its own that matches its position. Seats that would share a cell (bent rows, tables) are
 * shifted. Columns and rows start at 0; aisles are empty columns.
 */
export function gridOf(geometry: Pick<HallGeometry, "seats">): {
  places: Map<string, Place>
  columns: number
  rows: number
} {
  const left = Math.min(...geometry.seats.map((seat) => seat.x))
  const top = Math.min(...geometry.seats.map((seat) => seat.y))
  const taken = new Set<string>()
  const places = new Map<string, Place>()
  const inOrder = [...geometry.seats].sort((a, b) => a.y - b.y || a.x - b.x)
  for (const seat of inOrder) {
    // Slightly less than half, so that rows offset by half a seat are all rounded the same way.
    let column = Math.max(0, Math.round(seat.x - left - 0.001))
    const row = Math.round(seat.y - top)
    while (taken.has(`${column},${row}`)) column++
    taken.add(`${column},${row}`)
    places.set(seat.id, { column, row })
  }
  const all = [...places.values()]
  return {
    places,
    columns: Math.max(0, ...all.map((place) => place.column)) + 1,
    rows: Math.max(0, ...all.map((place) => place.row)) + 1,
  }
}

/** 座次图 as a spreadsheet laid out like the hall, with the colours of the delegations. Null when there is no chart. */
export function chartSheet(
  paper: Paper,
  meetingId: string,
  choice: ChartChoice,
): { title: string; sheet: ChartSheet } | null {
  const drawn = drawnHall(paper, meetingId, { ...choice, format: "xlsx" })
  if (!drawn) return null
  const { geometry, meeting } = drawn
  const { t } = paper
  const { grid, banner } = withStageBanner(geometry, withoutDesks(geometry, gridOf(geometry)), t("stage"))
  const seats = seatCells(paper, drawn, grid.places, choice)
  const hasUnits = [...drawn.taken.values()].some((id) => unitAt(paper, id, choice) !== "")
  const seatWidth = hasUnits ? WIDE_SEAT : SEAT_WIDTH
  const heights = Array.from({ length: grid.rows }, () => SEAT_HEIGHT)
  for (const { row, text } of seats) {
    const at = row - HEAD_ROWS - 1
    heights[at] = Math.max(heights[at] ?? 0, countLines(text, seatWidth) * TEXT_LINE)
  }
  const subtitle = [drawn.section, timeWords(paper, meeting), placeWords(paper, meeting.roomId)]
  const head = headOf(paper, t("title.seatChart", { meeting: meeting.title }), subtitle.filter(Boolean).join(" · "))
  const columns = grid.columns + 1
  const legendRow = HEAD_ROWS + grid.rows + 2
  const { looks } = looksFor(paper, [...drawn.taken.values()])
  const perRow = Math.max(1, Math.floor(grid.columns / 3))
  const legend = looks.map((look, index) => ({
    column: 2 + (index % perRow) * 3,
    row: legendRow + Math.floor(index / perRow),
    columns: 3,
    text: `${look.label} ${look.count}`,
    fill: look.fill,
    line: look.line,
  }))
  const scale = chartScale(geometry, choice.size)
  return {
    title: head.title,
    sheet: {
      name: t("desk.seatChart"),
      widths: [7, ...Array.from({ length: grid.columns }, () => seatWidth)],
      heights: [26, 16, ...heights],
      cells: [
        { column: 1, row: 1, columns, text: head.title, bold: true, size: 16 },
        {
          column: 1,
          row: 2,
          columns,
          text: [head.draft, head.subtitle].filter(Boolean).join(usesChineseScript(head.lang) ? "　" : " · "),
        },
        ...banner,
        ...rowLabels(paper, geometry, grid.places, hasUnits),
        ...seats,
        ...legend,
      ],
      paper: choice.size === "a4" ? "a4" : "a3",
      landscape: hasUnits ? grid.columns * WIDE_SEAT_POINTS > heights.reduce((a, b) => a + b, 0) : scale.flipped,
      foot: [head.draft, head.stamp].filter(Boolean).join(" "),
    },
  }
}

type Grid = ReturnType<typeof gridOf>

/** Desks are less than a row deep, so rounding leaves an empty row between some of the seats and none between others. */
function withoutDesks({ seats }: HallGeometry, grid: Grid): Grid {
  if (seats.some(isAroundTable) || seats.every(({ table }) => table === undefined)) return grid
  const used = new Set([...grid.places.values()].map(({ row }) => row))
  const desks = [...used].map((row) => row + 1).filter((row) => !used.has(row) && used.has(row + 1))
  const moved = (row: number): number => row - desks.filter((desk) => desk < row).length
  const places = new Map([...grid.places].map(([id, at]) => [id, { ...at, row: moved(at.row) }]))
  return { ...grid, places, rows: grid.rows - desks.length }
}

/** Makes room for a row that names the stage, behind the people on it. `unnamed`: the word for a stage without a name. */
function withStageBanner(
  { stage, seats }: HallGeometry,
  grid: Grid,
  unnamed: string,
): { grid: Grid; banner: ChartSheet["cells"] } {
  if (!stage) return { grid, banner: [] }
  const onStage = seats.filter(({ area }) => area === "stage").flatMap(({ id }) => grid.places.get(id)?.column ?? [])
  const [first, last] = onStage.length > 0 ? [Math.min(...onStage), Math.max(...onStage)] : [0, grid.columns - 1]
  // Seen from the stage, it is at the bottom.
  const isAtTop = seats.every(({ area, y }) => area === "stage" || y > stage.y)
  const places = new Map([...grid.places].map(([id, at]) => [id, { ...at, row: at.row + (isAtTop ? 1 : 0) }]))
  const cell = { column: first + 2, row: HEAD_ROWS + 1 + (isAtTop ? 0 : grid.rows), columns: last - first + 1 }
  return {
    grid: { ...grid, places, rows: grid.rows + 1 },
    banner: [{ ...cell, text: stage.name || unnamed, bold: true, size: 14, fill: STAGE_FILL, line: LINE }],
  }
}

const countLines = (text: string, width: number): number =>
  text.split("\n").reduce((sum, line) => sum + Math.ceil((ems(line) * EM_WIDTH) / width), 0)

function unitAt(paper: Paper, id: string | undefined, { posts }: ChartChoice): string {
  const person = id === undefined ? undefined : peopleById(paper).get(id)
  return person ? unitOnChart(paper, person, posts) : ""
}

function seatCells(
  paper: Paper,
  { geometry, taken, companions }: DrawnHall,
  places: ReadonlyMap<string, Place>,
  choice: ChartChoice,
): ChartSheet["cells"] {
  const { looks, lookOf } = looksFor(paper, [...taken.values()])
  return geometry.seats.flatMap((seat) => {
    const place = places.get(seat.id)
    if (!place) return []
    const id = taken.get(seat.id)
    const look = id === undefined ? undefined : looks[lookOf.get(id) ?? -1]
    const name = companions.has(seat.id) ? paper.t("companion") : toldApart(paper, id ?? "")
    const words = seat.blocked
      ? paper.t("blocked")
      : [name, unitAt(paper, id, choice), seat.label].filter(Boolean).join("\n")
    const cell = { column: place.column + 2, row: place.row + HEAD_ROWS + 1, text: words, line: look?.line ?? LINE }
    return [look ? { ...cell, fill: look.fill } : { ...cell, size: 8 }]
  })
}

/** Puts the label of each row in the cell before its first seat, if that is free. Rows of desks have one too, but tables have none. */
function rowLabels(
  { t }: Paper,
  geometry: HallGeometry,
  places: ReadonlyMap<string, Place>,
  inWords: boolean,
): ChartSheet["cells"] {
  const aroundTables = new Set(geometry.seats.filter(isAroundTable).map(({ area }) => area))
  const isInRow = ({ table, area }: Seat): boolean => table === undefined || !aroundTables.has(area)
  const first = new Map<string, { seat: Seat; place: Place }>()
  for (const seat of geometry.seats) {
    const place = places.get(seat.id)
    const key = `${seat.area} ${seat.rowIndex}`
    const known = first.get(key)
    if (place && isInRow(seat) && (!known || place.column < known.place.column)) first.set(key, { seat, place })
  }
  const taken = new Set([...places.values()].map(({ column, row }) => `${column},${row}`))
  return [...first.values()].flatMap(({ seat, place }) => {
    const before = place.column - 1
    if (taken.has(`${before},${place.row}`)) return []
    // Programs read the bare number from a chart without units.
    const text = inWords ? t("rowLabel", seatValues(seatName(seat))) : seat.rowLabel
    return [{ column: before + 2, row: place.row + HEAD_ROWS + 1, text, bold: true, size: 9 }]
  })
}
