import type { SeatingFinding, SeatTaken } from "../schema"

/** `hall`: that of the plan. `roomHallId`: that of the room in which the meeting now is. */
type Placed = {
  readonly meeting: { readonly roomId: string | null }
  readonly plan: { readonly hallId: string; readonly seats: readonly SeatTaken[] } | null
  readonly hall: { readonly name: string } | null
  readonly roomHallId: string | null
}

/** Seats planned for a hall the meeting has left. They are kept, to be carried over or arranged anew. */
export const strayPlan = ({ meeting, plan, hall, roomHallId }: Placed): SeatingFinding[] =>
  plan && hall && plan.seats.length > 0 && meeting.roomId !== null && roomHallId !== plan.hallId
    ? [{ code: "other_hall", severity: "blocksPublishing", participationIds: [], seatIds: [], hall: hall.name }]
    : []
