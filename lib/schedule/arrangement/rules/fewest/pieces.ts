import type { Slot } from "@/lib/schedule/conflicts/rules/prepare"

/** A place: start in minutes, the day (−1 = none of the plan), room and venue by number (−1 = none). */
export type Spot = { from: number; day: number; room: number; venue: number }

/** A scheduled meeting, or what keeps people busy elsewhere. Only free pieces may get another place. */
export type Piece = {
  id: string
  length: number
  now: Spot
  free: boolean
  /** Takes the time of a meal. */
  busy: boolean
  slot: Slot
}

/** A piece at a new place. */
export type PlacedPiece = { piece: number; spot: Spot }

/** What two pieces have to do with each other. */
export type Tie = {
  /** They share people; `hard`: some are required at both. */
  shared: boolean
  hard: boolean
  /** One is for all, so neither may get a new time beside the other. */
  rivals: boolean
  /** 1: the first belongs inside the second (会中会); −1: the second inside the first. */
  inside: -1 | 0 | 1
  /** The people of the inner one are all among those of the outer one, so that they can share a room. */
  covered: boolean
  /** What is required between them when the first must come before the second, and when it must come after it. */
  before: Rest | null
  after: Rest | null
  /** They run side by side below one heading. */
  inStep: boolean
}

type Rest = { minutes: number; days: number }
