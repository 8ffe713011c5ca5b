import type { CardsToMove } from "@/lib/core/contracts/change"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

const seatsAt = ({ seating }: Pick<PlanSnapshot, "seating">, meetingId: string): Map<string, string> | undefined => {
  const chart = seating.find((other) => other.meetingId === meetingId)
  return chart && new Map(chart.seats.map(({ participationId, seatId }) => [participationId, seatId]))
}

/** The cards that stand elsewhere in the later plan, for each meeting to come that has any. */
export const movedCards = (
  before: Pick<PlanSnapshot, "seating">,
  after: Pick<PlanSnapshot, "seating" | "meetings">,
  now: Date,
): CardsToMove[] =>
  after.meetings.flatMap(({ id: meetingId, startsAt, endsAt, cancelled }) => {
    const was = seatsAt(before, meetingId)
    const is = seatsAt(after, meetingId)
    if (!was || !is || cancelled || (endsAt !== null && new Date(endsAt) <= now)) return []
    const moves = [...new Set([...was.keys(), ...is.keys()])]
      .filter((id) => was.get(id) !== is.get(id))
      .map((id) => ({ participationId: id, from: was.get(id) ?? null, to: is.get(id) ?? null }))
    return moves.length > 0 ? { meetingId, startsAt, moves } : []
  })
