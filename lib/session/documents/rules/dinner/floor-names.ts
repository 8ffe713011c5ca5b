import {
  CHAIR_RADIUS,
  growNames,
  type NamePlace,
  type NameType,
  placeNames,
} from "@/lib/core/venues/rules/floor-plan/name-places"
import { type Box, boxAround, cornersOf } from "@/lib/core/venues/rules/floor-plan/turn"
import type { HallGeometry, HallTable, Seat } from "@/lib/core/venues/schema"
import { oncePer } from "@/lib/kernel/recent"
import { ems, nameLines } from "../fit"
import type { Dinner } from "./dinner"

/** All lengths here are in seat units, and so is `em`, a size of type. */
const LARGEST = 0.58
const GROWTH = 1.1
/** The share of the names that may be smaller than the others. */
const SMALLER = 0.25
/** How far a name may cross the wall. */
export const BEYOND_WALLS = 4
/** The farthest that a name is from the centre of its chair without a line between them. */
const BESIDE = 0.75
export const LINE = 1.15
/** The radius of a numbered chair, and how far its table may be drawn beyond its real chairs. */
const SMALL_CHAIR = 0.26
const SWELL = 0.6
/** In ems, as in templates/floor-plan.typ: the column of numbers, and the table's number above the list. */
const NUMBERS = 1.5
const HEADING = 1.6
/** In ems: the widths beyond which a listed name may take two lines. */
const WRAPS = [Number.POSITIVE_INFINITY, 11, 8]

type Point = { x: number; y: number }
type DinnerTable = Dinner["tables"][number]

/** A round table that is drawn large, with its guests listed on it and small numbered chairs around it. */
export type TableList = {
  readonly table: HallTable
  readonly em: number
  readonly radius: number
  readonly chairs: ReadonlyMap<string, Point & { radius: number }>
  readonly rows: readonly { seat?: Seat; lines: readonly string[] }[]
}
export type FloorNames = {
  readonly places: ReadonlyMap<string, NamePlace & { em: number }>
  readonly lists: readonly TableList[]
  /** The tables whose names have no room on the drawing. */
  readonly crowded: Dinner["tables"]
}

const nearestIn = (box: Box, { x, y }: Point): Point => ({
  x: Math.min(box.right, Math.max(box.left, x)),
  y: Math.min(box.bottom, Math.max(box.top, y)),
})
const distance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)

/** For each name that had to move away from its chair, the line from the chair to the nearest point of the name. */
export const findLeaders = (
  seats: readonly Seat[],
  places: ReadonlyMap<string, NamePlace>,
): { from: Point; to: Point }[] =>
  seats.flatMap(({ id, x, y }) => {
    const box = places.get(id)
    const to = box && nearestIn(box, { x, y })
    return to && distance(to, { x, y }) > BESIDE ? [{ from: { x, y }, to }] : []
  })

/** The rows of a table's list and its size in ems. A name wider than `widest` takes two lines. */
export function measureList(
  { name: tableName, guests }: DinnerTable,
  widest: number,
  markWidth: number,
): Pick<TableList, "rows"> & { width: number; height: number } {
  const rows = [...(tableName ? [{ name: tableName, seat: undefined }] : []), ...guests].map(({ name, seat }) => ({
    seat,
    lines: (ems(name) > widest && nameLines(name, "sans", "ordinary")[1]?.lines) || [name],
  }))
  const lines = rows.flatMap((row) => row.lines)
  const width = NUMBERS + Math.max(...lines.map((line) => ems(line))) + markWidth
  return { rows, width, height: HEADING + lines.length * LINE }
}

/** The list on a table, in the largest type that the space around it allows. `markWidth` is in ems. Null for a long table. */
function listOn(
  own: DinnerTable,
  geometry: HallGeometry,
  places: ReadonlyMap<string, NamePlace>,
  markWidth: number,
): TableList | null {
  const { id } = own
  const table = geometry.tables.find((candidate) => candidate.id === id)
  if (table?.shape !== "round") return null
  const seats = geometry.seats.filter((seat) => seat.table === id)
  const reach = Math.max(...seats.map((seat) => distance(seat, table))) + CHAIR_RADIUS
  const boxes = [...places.values(), ...geometry.fixtures.map((item) => boxAround(cornersOf(item)))]
  // The next table may be drawn larger too, so each gets less than half of the gap.
  const halfGaps = geometry.seats
    .filter((seat) => seat.table !== id)
    .map((seat) => (distance(seat, table) - CHAIR_RADIUS - reach) / 2 - 0.08)
  const toWalls = Math.min(table.x, table.y, geometry.width - table.x, geometry.height - table.y) - reach - 0.1
  const toBoxes = boxes.map((box) => distance(nearestIn(box, table), table) - reach - 0.05)
  const swell = Math.min(SWELL, Math.max(0, toWalls), ...halfGaps, ...toBoxes)
  if (swell < -CHAIR_RADIUS) return null
  const ring = reach + swell - SMALL_CHAIR
  const radius = ring - SMALL_CHAIR
  const ways = WRAPS.map((widest) => {
    const { rows, width, height } = measureList(own, widest, markWidth)
    return { rows, em: Math.min(LARGEST, radius / Math.max(Math.hypot(width, height) / 2, height / 2 + 0.5)) }
  })
  const onRing = (seat: Seat): Point & { radius: number } => {
    const factor = ring / distance(seat, table)
    return { x: table.x + (seat.x - table.x) * factor, y: table.y + (seat.y - table.y) * factor, radius: SMALL_CHAIR }
  }
  const chairs = new Map(seats.map((seat) => [seat.id, onRing(seat)]))
  return { table, radius, chairs, ...ways.reduce((best, way) => (way.em > best.em ? way : best)) }
}

const measuredWidths = oncePer((_: Dinner) => new Map<string, number>())

/**
 * The names of these tables beside their chairs, in at most three sizes. The largest is the one that most tables have room for.
 * A table without room for all of its names gets none.
 */
function placeBesideChairs(
  dinner: Dinner,
  tables: Dinner["tables"],
  geometry: HallGeometry,
  least: number,
): FloorNames["places"] {
  const names = new Map(tables.flatMap(({ guests }) => guests.map(({ seat, name }) => [seat.id, name] as const)))
  const widths = measuredWidths(dinner)
  const widthOf = (text: string): number => {
    const width = widths.get(text) ?? ems(text)
    widths.set(text, width)
    return width
  }
  const typeOf = (em: number): NameType => ({ widthOf: (text) => widthOf(text) * em, lineHeight: em * LINE })
  const withinWalls = placeNames(geometry, names, typeOf(least))
  const mustCross = withinWalls.size < names.size
  const smallest = mustCross ? placeNames(geometry, names, typeOf(least), BEYOND_WALLS) : withinWalls
  const sizes = [least]
  for (let em = least * GROWTH; em <= LARGEST; em *= GROWTH) sizes.push(em)
  const isClear = (seats: readonly Seat[], own: ReadonlyMap<string, NamePlace>): boolean =>
    findLeaders(seats, own).length === 0
  const steps = [...growNames(geometry, names, smallest, sizes.map(typeOf), isClear).values()].map(({ step }) => step)
  const usual = steps.sort((a, b) => a - b)[Math.floor(steps.length * SMALLER)] ?? 0
  const chosen = sizes.filter((_, step) => [0, Math.ceil(usual / 2), usual].includes(step))
  const grown = growNames(geometry, names, smallest, chosen.map(typeOf))
  return new Map(Array.from(grown, ([id, place]) => [id, { ...place, em: chosen[place.step] ?? least }]))
}

/**
 * Every guest's name in type of at least `least`. All round tables are shown alike: with names beside the chairs, or else with
 * lists on the tables, or else as `crowded`.
 */
export function arrangeNames(dinner: Dinner, geometry: HallGeometry, least: number, markWidth: number): FloorNames {
  const occupied = dinner.tables.filter(({ guests }) => guests.length > 0)
  const isRound = ({ shape }: DinnerTable): boolean => shape === "round"
  const leftOutOf = (places: FloorNames["places"]): DinnerTable[] =>
    occupied.filter(({ guests }) => guests.some(({ seat }) => !places.has(seat.id)))
  const all = placeBesideChairs(dinner, occupied, geometry, least)
  if (!leftOutOf(all).some(isRound)) return { places: all, lists: [], crowded: leftOutOf(all) }
  const long = occupied.filter((table) => !isRound(table))
  const places = placeBesideChairs(dinner, long, geometry, least)
  const round = occupied.filter(isRound)
  const lists = round.flatMap((table) => listOn(table, geometry, places, markWidth) ?? [])
  return lists.length === round.length && lists.every(({ em }) => em >= least)
    ? { places, lists, crowded: leftOutOf(places).filter((table) => !isRound(table)) }
    : { places, lists: [], crowded: leftOutOf(places) }
}
