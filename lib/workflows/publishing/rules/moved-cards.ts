import type { CardsToMove } from "@/lib/core/contracts/change"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { ALL_CARDS } from "@/lib/session/tasks/rules/card-moves"

const isToCome = ({ cancelled, endsAt }: PlanSnapshot["meetings"][number], now: Date): boolean =>
  !cancelled && (endsAt === null || new Date(endsAt) > now)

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
  after.meetings.flatMap((meeting) => {
    const { id: meetingId, startsAt } = meeting
    const was = seatsAt(before, meetingId)
    const is = seatsAt(after, meetingId)
    if (!was || !is || !isToCome(meeting, now)) return []
    const moves = [...new Set([...was.keys(), ...is.keys()])]
      .filter((id) => was.get(id) !== is.get(id))
      .map((id) => ({ participationId: id, from: was.get(id) ?? null, to: is.get(id) ?? null }))
    return moves.length > 0 ? { meetingId, startsAt, moves } : []
  })

/** One move of all cards for each meeting to come whose chart is of another hall in the later plan. */
export const cardsInNewHalls = (before: PlanSnapshot, after: PlanSnapshot, now: Date): CardsToMove[] =>
  after.meetings.flatMap((meeting) => {
    const { id: meetingId, startsAt } = meeting
    const [from, to] = [before, after].map(
      ({ seating }) => seating.find((chart) => chart.meetingId === meetingId)?.hallId,
    )
    if (!from || !to || from === to || !isToCome(meeting, now)) return []
    return { meetingId, startsAt, moves: [{ participationId: ALL_CARDS, from, to }] }
  })
