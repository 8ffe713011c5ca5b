import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName } from "@/lib/core/venues/rules/seat-name"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { CardFact, StaleCards } from "../../schema/cards"
import { groupToldApart, type Paper, peopleById, seatWords } from "../paper"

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
  const hall = hallOfChart(kept.plan, seating)
  const seats = new Map(hall ? hallGeometry(hall.description).seats.map((seat) => [seat.id, seatName(seat)]) : [])
  const worded = <Held extends { seatId: string; seat: string }>(card: Held): Held => {
    const name = seats.get(card.seatId)
    return name && seatWords(kept, name) === card.seat ? { ...card, seat: seatWords(shown, name) } : card
  }
  const withGroup = (card: CardFact): CardFact => {
    const person = peopleById(shown).get(card.id)
    return person && groupToldApart(kept, person) === card.group
      ? { ...card, group: groupToldApart(shown, person) }
      : card
  }
  return {
    print: print.map((task) => ({
      ...task,
      card: withGroup(worded(task.card)),
      before: task.before && worded(task.before),
    })),
    remove: remove.map(worded),
  }
}
