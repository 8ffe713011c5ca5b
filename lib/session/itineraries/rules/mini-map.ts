import { nearestDoor } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { oncePer } from "@/lib/kernel/recent"

const UNIT = 6

const round = (value: number): number => Math.round(value * 10) / 10

/** The floor on which a seat is drawn: its own section, or the first one for seats on the stage. */
const floorOf = (seat: Pick<Seat, "area">): string => (seat.area === "stage" ? "0" : seat.area)

type View = { geometry: HallGeometry; floor: string; gap: number; width: number; height: number }

const views = oncePer((geometry: HallGeometry) => {
  const floors = new Set(geometry.seats.map(floorOf))
  return new Map([...floors].map((floor) => [floor, measure(geometry, floor)]))
})
const viewOf = (geometry: HallGeometry, floor: string): View => views(geometry).get(floor) ?? measure(geometry, floor)

function measure(geometry: HallGeometry, floor: string): View {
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
 * centre.
 */
export type SeatMark = { left: number; top: number; ratio: number; stage: { name: string; top: number } | null }

/** The position of a seat in the drawing of its floor. */
export function seatMark(geometry: HallGeometry, seatId: string): (SeatMark & { floor: string }) | null {
  const seat = geometry.seats.find((candidate) => candidate.id === seatId)
  if (!seat) return null
  const floor = floorOf(seat)
  const { width, height, gap } = viewOf(geometry, floor)
  const y = seat.area === "stage" ? seat.y : seat.y - gap
  const { stage } = geometry
  return {
    floor,
    left: round((seat.x / width) * 100),
    top: round((y / height) * 100),
    ratio: round((height / width) * 1000) / 1000,
    stage: stage && { name: stage.name, top: round(((stage.y + stage.height / 2) / height) * 100) },
  }
}

/** Where a row is entered: beside the seat at the end of the block; and where one walks: in front of the seats. */
const BESIDE = 0.9
const IN_FRONT = 0.5

/**
 * The way from the nearest door to a seat, as corners in per cent of the drawing of its floor: along the door's level to
 * the aisle beside the seat's block, up or down the aisle, past the seats of the row. Empty for seats without a door.
 */
export function seatWay(geometry: HallGeometry, seatId: string): readonly (readonly [left: number, top: number])[] {
  const seat = geometry.seats.find((candidate) => candidate.id === seatId)
  const door = seat && nearestDoor(seat, geometry)
  if (!seat || !door) return []
  const { width, height, gap } = viewOf(geometry, floorOf(seat))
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
  return corners.map(([x, y]) => [round((x / width) * 100), round(((y - gap) / height) * 100)] as const)
}

const SIGNS: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;" }
const words = (x: number, y: number, size: number, fill: string, text: string): string =>
  `<text x="${round(x * UNIT)}" y="${round(y * UNIT + size * 0.36)}" font-size="${size}" fill="${fill}">${text.replace(/[&<>]/g, (sign) => SIGNS[sign] ?? "")}</text>`

/** The numbers of seats, rows and tables and the names of doors, for a drawing large enough to read them. */
function namesOn({ geometry, floor, gap }: View): string {
  const onFloor = ({ area }: { area: string }): boolean => area === floor
  const texts = [
    ...geometry.seats.filter(onFloor).map(({ x, y, label }) => words(x, y - gap, 2.6, "#1c1b19", label)),
    ...geometry.rowMarks.filter(onFloor).map(({ x, y, label }) => words(x, y - gap, 3, "#5b564d", label)),
    ...geometry.tables.filter(onFloor).map(({ x, y, label }) => words(x, y - gap, 5, "#1c1b19", label)),
    ...geometry.doors.filter(onFloor).map(({ x, y, name }) => words(x, y - gap, 3.6, "#2f6b4f", name)),
  ]
  return `<g text-anchor="middle" font-family="sans-serif">${texts.join("")}</g>`
}

/**
 * One floor of a hall with the stage as an SVG document, with or without the names of seats, rows and doors. It is the same
 * for everybody, so browsers can cache it.
 */
export function hallDrawing(geometry: HallGeometry, floor: string, named = false): string {
  const view = viewOf(geometry, floor)
  const { width, height, gap } = view
  const squares = geometry.seats
    .filter((seat) => seat.area === floor)
    .map((seat) => `M${round((seat.x - 0.4) * UNIT)} ${round((seat.y - gap - 0.4) * UNIT)}h4.8v4.8h-4.8z`)
    .join("")
  const { stage } = geometry
  const podium = stage
    ? `<rect x="${round(stage.x * UNIT)}" y="${round(stage.y * UNIT)}" width="${round(stage.width * UNIT)}" height="${round(stage.height * UNIT)}" rx="3" fill="#f3d6d2"/>`
    : ""
  const size = `width="${round(width * UNIT)}" height="${round(height * UNIT)}" viewBox="0 0 ${round(width * UNIT)} ${round(height * UNIT)}"`
  return `<svg xmlns="http://www.w3.org/2000/svg" ${size}>${podium}<path d="${squares}" fill="#cfc8ba"/>${named ? namesOn(view) : ""}</svg>`
}
