import type { HallGeometry, HallTable, Seat } from "../schema"
import { atRoundTable } from "./seat-name"

/** Seats that are passed together: a row, one side of a long table, or all chairs of a round one. */
type Line = { row: number; ring: number; seats: Seat[] }

const known = new WeakMap<HallGeometry, ReadonlyMap<string, number>>()

/**
 * 走位次序: the order in which cards are placed. Seat id → position, from 0. The stage comes first, then section by
 * section. Rows are walked from the front, each from left to right when facing the stage, whatever their numbers.
 * Round tables are completed one by one. A U, a square or a long table is walked around: each
 * side begins where the last one ended.
 */
export function walkingPlaces(geometry: HallGeometry): ReadonlyMap<string, number> {
  const old = known.get(geometry)
  if (old) return old
  const tables = new Map(geometry.tables.map((table) => [table.id, table]))
  const areas = new Map<string, Seat[]>([["stage", []]])
  for (const seat of geometry.seats) {
    const area = areas.get(seat.area)
    if (area) area.push(seat)
    else areas.set(seat.area, [seat])
  }
  const places = new Map<string, number>()
  for (const seats of areas.values()) {
    for (const line of walkOf(seats, tables)) for (const seat of line) places.set(seat.id, places.size)
  }
  known.set(geometry, places)
  return places
}

/** The seats of a hall in walking order. */
export function seatsInWalkingOrder(geometry: HallGeometry): Seat[] {
  const places = walkingPlaces(geometry)
  return [...geometry.seats].sort((a, b) => (places.get(a.id) ?? 0) - (places.get(b.id) ?? 0))
}

const NOWHERE = Number.MAX_SAFE_INTEGER

/** Sorts things by the walking order of their seats. Unknown seats come last, by id. */
export function inWalkingOrder<T>(things: readonly T[], seatIdOf: (thing: T) => string, geometry: HallGeometry): T[] {
  const places = walkingPlaces(geometry)
  return things
    .map((thing) => ({ thing, id: seatIdOf(thing), place: places.get(seatIdOf(thing)) ?? NOWHERE }))
    .sort((a, b) => a.place - b.place || (a.id < b.id ? -1 : a.id > b.id ? 1 : 0))
    .map(({ thing }) => thing)
}

/** The lines of one area in walking order, each with its seats in order. */
function walkOf(seats: readonly Seat[], tables: ReadonlyMap<string, HallTable>): Seat[][] {
  const tableOf = (seat: Seat): HallTable | undefined => tables.get(seat.table ?? "")
  const round = seats.filter(atRoundTable)
  const rest = round.length === 0 ? seats : seats.filter((seat) => !atRoundTable(seat))
  const isSide = rest.some((seat) => seat.table !== undefined && (seat.angle ?? 0) !== 0)
  return [...roundTables(round, tableOf), ...(isSide ? around(linesOf(rest)) : rows(linesOf(rest)))]
}

/** Round tables from the front and from the left, with the chairs of each in order. */
function roundTables(seats: readonly Seat[], tableOf: (seat: Seat) => HallTable | undefined): Seat[][] {
  const chairs = new Map<HallTable, Seat[]>()
  for (const seat of seats) {
    const table = tableOf(seat)
    if (!table) continue
    const own = chairs.get(table)
    if (own) own.push(seat)
    else chairs.set(table, [seat])
  }
  return [...chairs].sort(([a], [b]) => a.y - b.y || a.x - b.x).map(([, own]) => own)
}

function linesOf(seats: readonly Seat[]): Line[] {
  const lines = new Map<string, Line>()
  for (const seat of seats) {
    // The people at a table come first, then those behind them.
    const ring = seat.table === undefined ? 1 : 0
    const key = `${ring}/${seat.rowIndex}`
    const line = lines.get(key)
    if (line) line.seats.push(seat)
    else lines.set(key, { row: seat.rowIndex, ring, seats: [seat] })
  }
  return [...lines.values()]
}

const rows = (lines: readonly Line[]): Seat[][] => {
  const byRow = new Map<number, Seat[]>()
  for (const { row, seats } of lines) byRow.set(row, [...(byRow.get(row) ?? []), ...seats])
  return [...byRow].sort(([a], [b]) => a - b).map(([, seats]) => seats.sort((a, b) => a.x - b.x || a.y - b.y))
}

/** Continues with the side whose nearer end is nearest. */
function around(lines: readonly Line[]): Seat[][] {
  const walk: Seat[][] = []
  for (const ring of [0, 1]) {
    const open = lines.filter((line) => line.ring === ring).sort((a, b) => a.row - b.row)
    for (const line of open) line.seats.sort(alongSide)
    while (open.length > 0) {
      const at = walk.at(-1)?.at(-1)
      const next = at ? open.reduce((best, line) => (wayTo(at, line) < wayTo(at, best) ? line : best)) : open[0]
      if (!next) break
      open.splice(open.indexOf(next), 1)
      const turned = at !== undefined && way(at, next.seats[0]) > way(at, next.seats.at(-1))
      walk.push(turned ? next.seats.reverse() : next.seats)
    }
  }
  return walk
}

/** The sides left and right of a table run from front to back, the others from left to right. */
function alongSide(a: Seat, b: Seat): number {
  const upright = (a.angle ?? 0) % 180 !== 0
  return upright ? a.y - b.y : a.x - b.x
}

const way = (from: Seat, to: Seat | undefined): number => (to ? Math.hypot(from.x - to.x, from.y - to.y) : NOWHERE)
const wayTo = (from: Seat, { seats }: Line): number => Math.min(way(from, seats[0]), way(from, seats.at(-1)))
