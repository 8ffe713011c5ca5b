import { atRoundTable } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { isInChina } from "@/lib/kernel/office-profile"

/** One side of a table: its seats from the right hand to the left hand of the people sitting there. */
type Side = { angle: number; seats: { seat: Seat; along: number }[] }
export type TableRoom = { head: Side; sides: Side[]; behind: Seat[] }

const OPPOSITE_TURN = 180

/** The position of a place along the left hand of somebody turned by `angle` (0 = facing the stage). */
const alongLeftHand = (x: number, y: number, angle: number): number => {
  const turn = (angle * Math.PI) / 180
  return -Math.cos(turn) * x - Math.sin(turn) * y
}

/**
 * A room where people sit around tables (U, 回形, 长条) without a stage: its sides, head side first. The head of a U is
 * its closed end. Otherwise it is the side facing the doors, or without doors the far one of the two longer sides
 * (主任 at the head, exactly in the middle). Null for halls with a stage, rows or round tables.
 */
export function tableRoom(geometry: HallGeometry, usable: (seat: Seat) => boolean): TableRoom | null {
  if (geometry.stage !== null || !geometry.tables.some((table) => table.shape === "long")) return null
  if (geometry.seats.some(atRoundTable)) return null
  const area = geometry.tables.find((table) => table.shape === "long")?.area
  const own = geometry.seats.filter((seat) => seat.area === area && usable(seat))
  const sides = new Map<number, Side>()
  for (const seat of own.filter((candidate) => candidate.table !== undefined)) {
    const angle = seat.angle ?? 0
    const side = sides.get(angle) ?? { angle, seats: [] }
    side.seats.push({ seat, along: alongLeftHand(seat.x, seat.y, angle) })
    sides.set(angle, side)
  }
  const all = [...sides.values()]
  for (const side of all) side.seats.sort((a, b) => a.along - b.along)
  const head = headSide(all, geometry, area)
  return head && { head, sides: all, behind: own.filter((seat) => seat.table === undefined) }
}

function headSide(sides: readonly Side[], geometry: HallGeometry, area: string | undefined): Side | null {
  const alone = sides.filter((head) => !oppositeOf({ head, sides }))
  const [closedEnd] = alone
  if (sides.length === 3 && closedEnd) return closedEnd
  const size = (side: Side): number => side.seats.length + (oppositeOf({ head: side, sides })?.seats.length ?? 0)
  const longest = Math.max(0, ...sides.map(size))
  const doors = geometry.doors.filter((door) => door.area === area)
  // How far the door lies in the direction this side faces.
  const facing = ({ angle, seats }: Side): number => {
    const turn = (angle * Math.PI) / 180
    const middle = centreOf(seats.map(({ seat }) => seat))
    return doors.reduce(
      (sum, door) => sum + Math.sin(turn) * (door.x - middle.x) - Math.cos(turn) * (door.y - middle.y),
      0,
    )
  }
  const firstRow = ({ seats }: Side): number => Math.min(...seats.map(({ seat }) => seat.rowIndex))
  const candidates = sides.filter((side) => size(side) === longest)
  return candidates.sort((a, b) => facing(b) - facing(a) || firstRow(a) - firstRow(b))[0] ?? null
}

/** The side that faces the head. A U has none. */
export const oppositeOf = ({ head, sides }: { head: Side; sides: readonly Side[] }): Side | undefined =>
  sides.find(({ angle }) => angle === (head.angle + OPPOSITE_TURN) % 360)

/** Where a seat is at the tables, as the person in the middle of the head side sees it. `steps` counts from that middle, or along a flank from the head. */
export type PlaceAround = {
  readonly side: "head" | "opposite" | "flank"
  readonly hand: "left" | "right" | "middle"
  readonly steps: number
}

/** Null for a chair behind the tables. */
export function placeAround(room: TableRoom, seat: Seat): PlaceAround | null {
  const own = room.sides.find(({ seats }) => seats.some((other) => other.seat.id === seat.id))
  if (!own) return null
  const middle = centreOf(room.head.seats.map((other) => other.seat))
  const leftward = ({ x, y }: Seat): number => alongLeftHand(x - middle.x, y - middle.y, room.head.angle)
  const handOf = (other: Seat): PlaceAround["hand"] =>
    Math.abs(leftward(other)) < 0.25 ? "middle" : leftward(other) > 0 ? "left" : "right"
  const distance = ({ x, y }: Seat): number => Math.hypot(x - middle.x, y - middle.y)
  const hand = handOf(seat)
  const steps = own.seats.filter(
    (other) => handOf(other.seat) === hand && distance(other.seat) <= distance(seat),
  ).length
  return { side: own === room.head ? "head" : own === oppositeOf(room) ? "opposite" : "flank", hand, steps }
}

const centreOf = (places: readonly { x: number; y: number }[]): { x: number; y: number } => ({
  x: places.reduce((sum, { x }) => sum + x, 0) / Math.max(1, places.length),
  y: places.reduce((sum, { y }) => sum + y, 0) / Math.max(1, places.length),
})

/**
 * Seats by distance from the head, alternating between both sides (`alternate`), or once around from the head's left
 * hand. Seats at equal distance keep the order of the rows.
 */
export function fromTheHead(room: TableRoom, seats: readonly Seat[], walk: "alternate" | "round"): Seat[] {
  const whole = centreOf(room.sides.flatMap((side) => side.seats.map(({ seat }) => seat)))
  const head = centreOf(room.head.seats.map(({ seat }) => seat))
  const start = Math.atan2(head.y - whole.y, head.x - whole.x)
  const leftHand = (room.head.angle * Math.PI) / 180
  const left = { x: -Math.cos(leftHand), y: -Math.sin(leftHand) }
  const placed = seats.map((seat, index) => {
    const turn = Math.atan2(seat.y - whole.y, seat.x - whole.x) - start
    const apart = Math.abs(Math.atan2(Math.sin(turn), Math.cos(turn)))
    const side = (seat.x - head.x) * left.x + (seat.y - head.y) * left.y
    return { seat, apart, onLeft: side >= -0.01, index }
  })
  const near = (a: (typeof placed)[number], b: (typeof placed)[number]): number =>
    Math.abs(a.apart - b.apart) > 1e-6 ? a.apart - b.apart : a.index - b.index
  const leftSide = placed.filter(({ onLeft }) => onLeft).sort(near)
  const rightSide = placed.filter(({ onLeft }) => !onLeft).sort(near)
  if (walk === "round") return [...leftSide, ...rightSide.reverse()].map(({ seat }) => seat)
  const turns: Seat[] = []
  for (let at = 0; at < Math.max(leftSide.length, rightSide.length); at++)
    for (const place of [leftSide[at], rightSide[at]]) if (place) turns.push(place.seat)
  return turns
}

/**
 * Seats for `count` people who face each other: half of them around `first` on the head side, then the others across from them.
 * Each side is in order of precedence.
 */
export function facingSeats(room: TableRoom, first: Seat, count: number): Seat[] {
  // A small bias, which decides between the two seats at the same distance.
  const honoured = isInChina() ? 0.1 : -0.1
  const distance = ({ x, y }: Seat): number =>
    Math.abs(alongLeftHand(x - first.x, y - first.y, room.head.angle) - honoured)
  const outwards = (side: Side | undefined): Seat[] =>
    (side?.seats ?? []).map(({ seat }) => seat).sort((a, b) => distance(a) - distance(b))
  const across = outwards(oppositeOf(room)).slice(0, Math.floor(count / 2))
  return [...outwards(room.head).slice(0, count - across.length), ...across]
}

export const isOnHeadSide = ({ head }: TableRoom, seatId: string): boolean =>
  head.seats.some(({ seat }) => seat.id === seatId)
