import {
  CHAIR_RADIUS,
  growNames,
  meet,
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
/** Names that have this size beside their chairs stay there, even if a list would be larger. */
const LARGEST_LISTED = 0.33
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
/** How far from its table's centre a list may stand, and in how many directions a place for it is sought. */
const FARTHEST = 10
const DIRECTIONS = 24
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
/** A table's list on the free floor near it. */
type ListBeside = Pick<TableList, "table" | "em" | "rows"> & { readonly box: Box }
export type FloorNames = {
  readonly places: ReadonlyMap<string, NamePlace & { em: number }>
  readonly lists: readonly TableList[]
  readonly listsBeside: readonly ListBeside[]
  /** The tables whose names have no room on the drawing. */
  readonly crowded: Dinner["tables"]
}

export const nearestIn = (box: Box, { x, y }: Point): Point => ({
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
function measureList({ name: tableName, guests }: DinnerTable, widest: number, markWidth: number) {
  const rows = [...(tableName ? [{ name: tableName, seat: undefined }] : []), ...guests].map(({ name, seat }) => ({
    seat,
    lines: (ems(name) > widest && nameLines(name, "sans", "ordinary")[1]?.lines) || [name],
  }))
  const lines = rows.flatMap((row) => row.lines)
  const width = NUMBERS + Math.max(...lines.map((line) => ems(line))) + markWidth
  return { rows, width, height: HEADING + lines.length * LINE }
}

const boxAt = ({ x, y }: Point, width: number, height = width): Box => ({
  left: x - width / 2,
  right: x + width / 2,
  top: y - height / 2,
  bottom: y + height / 2,
})

/** Puts the lists of these tables on the nearest free floor. A table gets none if there is none within `FARTHEST`. */
function listBeside(
  tables: Dinner["tables"],
  geometry: HallGeometry,
  { places, lists }: Pick<FloorNames, "places" | "lists">,
  { em, markWidth }: { em: number; markWidth: number },
): ListBeside[] {
  const taken: Box[] = [
    ...places.values(),
    ...lists.map(({ table, radius }) => boxAt(table, 2 * radius + 4 * SMALL_CHAIR)),
    ...geometry.seats.map((seat) => boxAt(seat, 2 * CHAIR_RADIUS)),
    ...[...geometry.tables, ...geometry.fixtures, ...(geometry.zones ?? [])].map((item) => boxAround(cornersOf(item))),
  ]
  return tables.flatMap((own) => {
    const table = geometry.tables.find(({ id }) => id === own.id) ?? own
    const { rows, ...size } = measureList(own, 11, markWidth)
    const width = (size.width + 1) * em
    const height = (size.height + 1) * em
    const around = boxAt(table, 2 * FARTHEST + width + 1, 2 * FARTHEST + height + 1)
    const near = taken.filter((other) => meet(around, other))
    for (let away = 3; away <= FARTHEST; away += 0.5)
      for (let step = 0; step < DIRECTIONS; step++) {
        const turn = (2 * Math.PI * step) / DIRECTIONS
        const centre = { x: table.x + away * Math.cos(turn), y: table.y + away * Math.sin(turn) }
        const wide = boxAt(centre, width + 0.5, height + 0.5)
        const isInside = wide.left > 0 && wide.top > 0 && wide.right < geometry.width && wide.bottom < geometry.height
        if (!isInside || near.some((other) => meet(wide, other))) continue
        const box = boxAt(centre, width, height)
        taken.push(box)
        return [{ table, em, rows, box }]
      }
    return []
  })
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

type Arranged = Omit<FloorNames, "listsBeside">

/**
 * The names of the tables in `outside` beside their chairs, and all that are left listed on their tables. Names beside chairs have
 * at most three sizes. The largest is the one that most tables have room for.
 */
function arrangeAtTables(
  dinner: Dinner,
  outside: Dinner["tables"],
  geometry: HallGeometry,
  least: number,
  markWidth: number,
): Arranged {
  const names = new Map(outside.flatMap(({ guests }) => guests.map(({ seat, name }) => [seat.id, name] as const)))
  const widths = measuredWidths(dinner)
  const widthOf = (text: string): number => {
    const width = widths.get(text) ?? ems(text)
    widths.set(text, width)
    return width
  }
  const typeOf = (em: number): NameType => ({ widthOf: (text) => widthOf(text) * em, lineHeight: em * LINE })
  const listRest = (places: ReadonlyMap<string, NamePlace>): Omit<Arranged, "places"> => {
    const rest = dinner.tables.filter(({ guests }) => guests.some(({ seat }) => !places.has(seat.id)))
    const lists = rest.flatMap((table) => listOn(table, geometry, places, markWidth) ?? [])
    const readable = lists.filter(({ em }) => em >= least)
    return { lists: readable, crowded: rest.filter(({ id }) => !readable.some(({ table }) => table.id === id)) }
  }
  const withinWalls = placeNames(geometry, names, typeOf(least))
  const mustCross = listRest(withinWalls).crowded.length > 0
  const smallest = mustCross ? placeNames(geometry, names, typeOf(least), BEYOND_WALLS) : withinWalls
  const sizes = [least]
  for (let em = least * GROWTH; em <= LARGEST; em *= GROWTH) sizes.push(em)
  const isClear = (seats: readonly Seat[], own: ReadonlyMap<string, NamePlace>): boolean =>
    findLeaders(seats, own).length === 0
  const steps = [...growNames(geometry, names, smallest, sizes.map(typeOf), isClear).values()].map(({ step }) => step)
  const usual = steps.sort((a, b) => a - b)[Math.floor(steps.length * SMALLER)] ?? 0
  const chosen = sizes.filter((_, step) => [0, Math.ceil(usual / 2), usual].includes(step))
  const grown = growNames(geometry, names, smallest, chosen.map(typeOf))
  const places = new Map(Array.from(grown, ([id, place]) => [id, { ...place, em: chosen[place.step] ?? least }]))
  const { lists, crowded } = listRest(places)
  // Larger names must not take the room of a neighbour's list.
  const before = listRest(smallest)
  if (crowded.length <= before.crowded.length) return { places, lists, crowded }
  return { ...before, places: new Map(Array.from(smallest, ([id, place]) => [id, { ...place, em: least }])) }
}

/** Every guest's name in type of at least `least`: beside the chair or listed on the table, whichever is larger, or else listed near it. */
export function arrangeNames(dinner: Dinner, geometry: HallGeometry, least: number, markWidth: number): FloorNames {
  const first = arrangeAtTables(dinner, dinner.tables, geometry, least, markWidth)
  const outside = dinner.tables.filter((table) => {
    const em = first.places.get(table.guests[0]?.seat.id ?? "")?.em ?? Number.POSITIVE_INFINITY
    return em > LARGEST_LISTED || em >= (listOn(table, geometry, new Map(), markWidth)?.em ?? 0)
  })
  const listed = new Set(first.lists.map(({ table }) => table.id))
  const rest = outside.filter(({ id }) => !listed.has(id))
  const second =
    outside.length < dinner.tables.length ? arrangeAtTables(dinner, rest, geometry, least, markWidth) : first
  const best = second.crowded.length <= first.crowded.length ? second : first
  const em = Math.max(least, Math.min(...Array.from(best.places.values(), (place) => place.em), LARGEST_LISTED))
  const listsBeside = listBeside(best.crowded, geometry, best, { em, markWidth })
  const crowded = best.crowded.filter(({ id }) => !listsBeside.some(({ table }) => table.id === id))
  return { ...best, listsBeside, crowded }
}
