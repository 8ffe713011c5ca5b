import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName } from "@/lib/core/venues/rules/seat-name"
import type { StaleCards } from "../../schema/cards"
import { type Paper, seatWords } from "../paper"

/**
 * Translates seats from the office's language (`kept`), in which prints are stored, to the reader's (`shown`). A seat
 * that had another name when it was printed keeps that name.
 */
export function translateCards(
  kept: Paper,
  shown: Paper,
  meetingId: string,
  { print, remove }: StaleCards,
): StaleCards {
  const seating = kept.plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = kept.plan.halls.find((candidate) => candidate.id === seating?.hallId)
  const seats = new Map(hall ? hallGeometry(hall.description).seats.map((seat) => [seat.id, seatName(seat)]) : [])
  const worded = <Held extends { seatId: string; seat: string }>(card: Held): Held => {
    const name = seats.get(card.seatId)
    return name && seatWords(kept, name) === card.seat ? { ...card, seat: seatWords(shown, name) } : card
  }
  return {
    print: print.map((task) => ({ ...task, card: worded(task.card), before: task.before && worded(task.before) })),
    remove: remove.map(worded),
  }
}
