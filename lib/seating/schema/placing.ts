import type { Seat } from "@/lib/core/venues/schema"
import type { SeatingSeat } from "../schema"

/** A hall with its people, indexed for many queries. */
export type PlaceIndex = {
  seatOf: ReadonlyMap<string, Seat>
  /** Seats of a row ("area/row") from left to right. */
  rows: ReadonlyMap<string, readonly Seat[]>
  taken: ReadonlyMap<string, SeatingSeat>
  placeOf: ReadonlyMap<string, SeatingSeat>
}
export type PlaceRefusal =
  | { readonly code: "seat_blocked"; readonly seatId: string }
  | { readonly code: "person_locked"; readonly participationId: string }
  /** The block would extend beyond the seats: this person would have none. */
  | { readonly code: "beyond_seats"; readonly participationId: string }
  /** The table, or the rest of the row, has too few seats for the block. */
  | { readonly code: "too_few_seats"; readonly seats: number; readonly people: number }
  /** The people have no common shape, because some are on the stage and some in the hall, or some have no seat. */
  | { readonly code: "not_one_block" }
