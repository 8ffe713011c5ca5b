import { outlinePath, placeDoorName } from "@/lib/core/venues/rules/outline"
import { nearestDoor } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry, HallTable, Seat } from "@/lib/core/venues/schema"
import { oncePer } from "@/lib/kernel/recent"

const UNIT = 6

const round = (value: number): number => Math.round(value * 10) / 10

/** The floor on which something is drawn: its own section, or the first one for the stage. A floor plan is one drawing. */
const floorOf = ({ zones }: HallGeometry, { area }: Pick<Seat, "area">): string =>
  zones || area === "stage" ? "0" : area

type View = { geometry: HallGeometry; floor: string; gap: number; width: number; height: number }

const views = oncePer((geometry: HallGeometry) => {
  const floors = new Set(geometry.seats.map((seat) => floorOf(geometry, seat)))
  return new Map([...floors].map((floor) => [floor, measure(geometry, floor)]))
})
const viewOf = (geometry: HallGeometry, floor: string): View => views(geometry).get(floor) ?? measure(geometry, floor)

function measure(geometry: HallGeometry, floor: string): View {
  if (geometry.zones) return { geometry, floor, gap: 0, width: geometry.width, height: geometry.height }
  const top = (area: string): number =>
    Math.min(...geometry.seats.filter((seat) => seat.area === area).map((seat) => seat.y))
  const first = top("0")
  const own = top(floor)
  const gap = Number.isFinite(first) && Number.isFinite(own) ? own - first : 0
  const lowest = geometry.seats.reduce((far, seat) => (seat.area === floor ? Math.max(far, seat.y - gap) : far), 0)
  const stageEnd = geometry.stage ? geometry.stage.y + geometry.stage.height : 0
  return { geometry, floor, gap, width: geometry.width, height: Math.max(lowest, stageEnd) + 1.5 }
}

/**
 * Position in per cent from left and top. `ratio`: height divided by width of the drawing. `stage`: its name and
 * centre; null on a floor plan, where it may stand anywhere and is named in the drawing.
 */
export type SeatMark = { left: number; top: number; ratio: number; stage: { name: string; top: number } | null }

/** The position of a seat in the drawing of its floor. */
export function seatMark(geometry: HallGeometry, seatId: string): (SeatMark & { floor: string }) | null {
  const seat = geometry.seats.find((candidate) => candidate.id === seatId)
  if (!seat) return null
  const floor = floorOf(geometry, seat)
  const { width, height, gap } = viewOf(geometry, floor)
  const y = seat.area === "stage" ? seat.y : seat.y - gap
  const { stage } = geometry
  return {
    floor,
    left: round((seat.x / width) * 100),
    top: round((y / height) * 100),
    ratio: round((height / width) * 1000) / 1000,
    stage:
      stage && !geometry.zones ? { name: stage.name, top: round(((stage.y + stage.height / 2) / height) * 100) } : null,
  }
}

/** Where a row is entered: beside the seat at the end of the block; and where one walks: in front of the seats. */
const BESIDE = 0.9
const IN_FRONT = 0.5

/**
 * The way from the nearest door to a seat, as corners in per cent of the drawing of its floor: along the door's level to
 * the aisle beside the seat's block, up or down the aisle, past the seats of the row. On a floor plan, which has no aisles, it is
 * a straight line. Empty for seats without a door.
 */
export function seatWay(geometry: HallGeometry, seatId: string): readonly (readonly [left: number, top: number])[] {
  const seat = geometry.seats.find((candidate) => candidate.id === seatId)
  const door = seat && nearestDoor(seat, geometry)
  if (!seat || !door) return []
  const { width, height, gap } = viewOf(geometry, floorOf(geometry, seat))
  const inPerCent = ([x, y]: readonly [number, number]): readonly [number, number] => [
    round((x / width) * 100),
    round(((y - gap) / height) * 100),
  ]
  if (geometry.zones) return [inPerCent([door.x, door.y]), inPerCent([seat.x, seat.y])]
  const block = geometry.seats
    .filter((other) => other.area === seat.area && other.rowIndex === seat.rowIndex && other.block === seat.block)
    .map(({ x }) => x)
  const walk = (aisle: number): number => Math.abs(door.x - aisle) + Math.abs(aisle - seat.x)
  const left = Math.min(...block) - BESIDE
  const right = Math.max(...block) + BESIDE
  const aisle = walk(left) <= walk(right) ? left : right
  const corners = [
    [door.x, door.y],
    [aisle, door.y],
    [aisle, seat.y - IN_FRONT],
    [seat.x, seat.y - IN_FRONT],
    [seat.x, seat.y],
  ] as const
  return corners.map(inPerCent)
}

const SIGNS: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;" }
const words = (x: number, y: number, size: number, fill: string, text: string, angle = 0): string => {
  const turn = angle === 0 ? "" : ` transform="rotate(${angle} ${round(x * UNIT)} ${round(y * UNIT)})"`
  return `<text x="${round(x * UNIT)}" y="${round(y * UNIT + size * 0.36)}" font-size="${size}" fill="${fill}"${turn}>${text.replace(/[&<>]/g, (sign) => SIGNS[sign] ?? "")}</text>`
}

const onFloor = <Thing extends { area: string }>({ geometry, floor }: View, things: readonly Thing[]): Thing[] =>
  things.filter(({ area }) => geometry.zones || area === floor)

/** The font size at which a name fits on its table. A Chinese character is about twice as wide as a letter. */
const sizeOn = ({ width }: HallTable, text: string, largest: number): number =>
  round(Math.min(largest, (width * UNIT * 0.9) / (text.length * (/\p{Script=Han}/u.test(text) ? 1 : 0.55))))

/** The numbers of seats, rows and tables and the names of tables, zones and doors, for a drawing large enough to read them. */
function namesOn(view: View): string {
  const { geometry, gap } = view
  const { stage, zones } = geometry
  const texts = [
    ...(zones ?? []).map(({ x, y, name }) => words(x, y, 4, "#5b564d", name)),
    ...(zones && stage ? [words(stage.x + stage.width / 2, stage.y + 0.4, 3.6, "#8f1e18", stage.name)] : []),
    ...onFloor(view, geometry.seats).map(({ x, y, label }) => words(x, y - gap, 2.6, "#1c1b19", label)),
    ...onFloor(view, geometry.rowMarks).map(({ x, y, label }) => words(x, y - gap, 3, "#5b564d", label)),
    ...onFloor(view, geometry.tables).map((table) => {
      const { x, y, label, name } = table
      const number = words(x, y - gap - (name ? 0.3 : 0), sizeOn(table, label, 5), "#1c1b19", label)
      return name ? number + words(x, y - gap + 0.4, sizeOn(table, name, 3), "#1c1b19", name) : number
    }),
    ...onFloor(view, geometry.doors)
      .map((door) => placeDoorName(door, geometry))
      .map(({ x, y, name, angle }) => words(x, y - gap, 3.6, "#2f6b4f", name, angle)),
  ]
  return `<g text-anchor="middle" font-family="sans-serif">${texts.join("")}</g>`
}

/** The tables of a floor; on a floor plan also its walls, zones and fixtures. */
function furnitureOn(view: View): string {
  const { geometry, gap, width, height } = view
  const { zones, fixtures, tables } = geometry
  const shapes = (things: readonly Parameters<typeof outlinePath>[0][], paint: string): string =>
    things.length === 0
      ? ""
      : `<path d="${things.map((thing) => outlinePath({ ...thing, y: thing.y - gap }, { x: UNIT, y: UNIT })).join("")}" ${paint}/>`
  const room = zones && [
    shapes([{ x: width / 2, y: height / 2, width, height }], 'fill="none" stroke="#b9b2a4"'),
    shapes(
      zones.filter(({ kind }) => kind === "stage"),
      'fill="#f3d6d2"',
    ),
    shapes(
      zones.filter(({ kind }) => kind === "area"),
      'fill="none" stroke="#b9b2a4" stroke-width=".4"',
    ),
    shapes(fixtures, 'fill="#b9b2a4"'),
  ]
  return [...(room ?? []), shapes(onFloor(view, tables), 'fill="#f3efe6"')].join("")
}

/**
 * One floor of a hall with the stage as an SVG document, with or without the names of seats, rows and doors. It is the same
 * for everybody, so browsers can cache it.
 */
export function hallDrawing(geometry: HallGeometry, floor: string, named = false): string {
  const view = viewOf(geometry, floor)
  const { width, height, gap } = view
  const squares = onFloor(view, geometry.seats)
    .map((seat) => `M${round((seat.x - 0.4) * UNIT)} ${round((seat.y - gap - 0.4) * UNIT)}h4.8v4.8h-4.8z`)
    .join("")
  const { stage } = geometry
  const podium = stage
    ? `<rect x="${round(stage.x * UNIT)}" y="${round(stage.y * UNIT)}" width="${round(stage.width * UNIT)}" height="${round(stage.height * UNIT)}" rx="3" fill="#f3d6d2"/>`
    : ""
  const size = `width="${round(width * UNIT)}" height="${round(height * UNIT)}" viewBox="0 0 ${round(width * UNIT)} ${round(height * UNIT)}"`
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size}>${podium}${furnitureOn(view)}<path d="${squares}" fill="#cfc8ba"/>${named ? namesOn(view) : ""}</svg>`
}
