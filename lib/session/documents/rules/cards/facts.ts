import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatsInWalkingOrder } from "@/lib/core/venues/rules/walking-order"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { CardChoice, CardFact } from "../../schema/cards"
import { groupToldApart, meetingOf, type Paper, peopleById, representedUnit, seatWords } from "../paper"

/** The contents of all cards of one meeting, in walking order; null without seats. */
export function cardFacts(paper: Paper, meetingId: string, { part, posts }: CardChoice): CardFact[] | null {
  const seating = paper.plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = hallOfChart(paper.plan, seating)
  if (!meetingOf(paper, meetingId) || !seating || !hall) return null
  const people = peopleById(paper)
  const taken = new Map(seating.seats.map((seat) => [seat.seatId, seat]))
  return seatsInWalkingOrder(hallGeometry(hall.description))
    .filter((place) => part === "all" || (place.area === "stage") === (part === "stage"))
    .flatMap((place) => {
      const seat = taken.get(place.id)
      const person = seat && people.get(seat.participationId)
      if (!seat || !person) return []
      const showsPost = posts === "all" || (posts === "guests" && person.category !== "DEPUTY")
      const isLeader = place.area === "stage" || (person.rank !== null && !person.forUnit)
      const group = groupToldApart(paper, person)
      return [
        {
          id: person.id,
          name: (posts === "unit" && !isLeader && representedUnit(person)) || person.name,
          post: showsPost && !isPlaceholder(person) ? unitAndPost(person) : "",
          seatId: seat.seatId,
          seat: seatWords(paper, seat),
          group,
        },
      ]
    })
}
