import type { Participant } from "@/lib/core/people/schema"
import type { Seat } from "@/lib/core/venues/schema"
import type { SeatHallInput, SeatHold, SeatReserve, SeatTaken } from "../schema"
import type { PastSeat } from "./history"

/** The input of the engine with a finished plan, automatic or manual. `seats` includes the locked ones. */
export type PlanToCheck = Omit<SeatHallInput, "locked"> & {
  seats: readonly SeatTaken[]
  holds: readonly SeatHold[]
  reserves?: readonly SeatReserve[]
  /** The seats of these people at earlier sessions of the term; undefined = unknown. */
  history?: readonly PastSeat[]
}

export type SeatedPerson = { person: Participant; seat: Seat }
