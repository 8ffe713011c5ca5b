import type { Piece, PlacedPiece, Spot } from "./pieces"

/** What a plan costs, compared in this order. */
export type Cost = {
  /** Pieces that move. */
  moved: number
  /** Those that go to another day, and those in another room (or at another time, see `Keeps`). */
  days: number
  changed: number
  /** People whose meetings move. */
  people: number
  /** How far they move. */
  minutes: number
}

export const FREE: Cost = { moved: 0, days: 0, changed: 0, people: 0, minutes: 0 }

export const sum = (a: Cost, b: Cost): Cost => ({
  moved: a.moved + b.moved,
  days: a.days + b.days,
  changed: a.changed + b.changed,
  people: a.people + b.people,
  minutes: a.minutes + b.minutes,
})

const compareMoves = (a: Cost, b: Cost): number =>
  a.moved - b.moved || a.days - b.days || a.changed - b.changed || a.people - b.people

/** What a meeting keeps if it can, its room or its time. */
export type Keeps = "room" | "time"

/** A plan in the making: pieces at new places, and those that must leave theirs. All others stay. */
export type Draft = {
  placed: readonly PlacedPiece[]
  must: readonly number[]
  /** What it costs already. */
  cost: Cost
  /** What it will cost at least. */
  atLeast: Cost
  /** The piece to be placed next; null = not looked at yet. */
  next: number | null
}

/** Which draft is taken up first. `nearest`: the one with the shortest moves, else the one that is furthest. */
export const firstUp =
  (nearest: boolean) =>
  (a: Draft, b: Draft): number => {
    const nearer = a.atLeast.minutes - b.atLeast.minutes
    const further = b.placed.length - a.placed.length
    return compareMoves(a.atLeast, b.atLeast) || (nearest ? nearer || further : further || nearer)
  }

/** Minutes that another venue counts for, and how much more a day counts that is earlier: not everybody is there yet. */
const ANOTHER_VENUE = 10_000
const EARLIER_DAY = 3

/** What it costs to put a piece somewhere, beyond that it moves. `shifts`: how far those have moved that it is tied to. */
export function costOfSpot({ now }: Piece, spot: Spot, shifts: readonly number[], keeps: Keeps): Cost {
  const shift = spot.from - now.from
  // Near its old time, or at the old distance to what it is tied to.
  const far = Math.min(...[0, ...shifts].map((known) => Math.abs(shift - known)))
  return {
    ...FREE,
    days: Number(spot.day !== now.day),
    changed: Number(keeps === "room" ? spot.room !== now.room : spot.from !== now.from),
    minutes: far * (spot.day < now.day ? EARLIER_DAY : 1) + (spot.venue === now.venue ? 0 : ANOTHER_VENUE),
  }
}

/** What it costs that pieces have to move at all. */
export const costOfMoving = (pieces: readonly Piece[], moving: readonly number[]): Cost => ({
  ...FREE,
  moved: moving.length,
  people: moving.reduce((all, index) => all + (pieces[index]?.slot.people.length ?? 0), 0),
})
