// What the reader of the walk demands when a deputy changes delegation. It imports nothing of a change.

import type { Complaint } from "./complaints"
import type { Holding, Message, Place, Reading } from "./reading"

/** The id of a seat in the hall is "section/row/place". */
function areNeighbours(first: Holding, other: Holding): boolean {
  const [section, row, place] = first.detail.split("/").map(Number)
  const [otherSection, otherRow, otherPlace] = other.detail.split("/").map(Number)
  return section === otherSection && Math.abs(row - otherRow) <= 1 && Math.abs(place - otherPlace) <= 1
}

const holdingsOf = ({ holdings }: Reading, sort: string, people: readonly Place[]): Holding[] =>
  holdings.filter((holding) => holding.sort === sort && people.some(({ personId }) => personId === holding.personId))

const membersOf = ({ places }: Reading, groupId: string): Place[] => places.filter((place) => place.groupId === groupId)

/** What has not followed those who have another delegation after a step. */
export function leftBehind(before: Reading, after: Reading, messages: readonly Message[]): Complaint[] {
  const complaints: Complaint[] = []
  for (const place of after.places) {
    const old = before.places.find(({ id }) => id === place.id)?.groupId
    if (!old || old === place.groupId) continue
    const fellows = membersOf(after, place.groupId).filter(({ id }) => id !== place.id)
    for (const bus of holdingsOf(after, "bus", [place]))
      if (holdingsOf(after, "bus", fellows).every(({ key }) => key !== bus.key))
        complaints.push({ text: `${place.name} rides the bus of another delegation` })
    for (const seat of holdingsOf(after, "seat", [place])) {
      const { closed, cancelled, eventId } = after.meetings.find(({ id }) => id === seat.meetingId)
      const theirs = holdingsOf(after, "seat", fellows).filter(({ meetingId }) => meetingId === seat.meetingId)
      const stays = holdingsOf(before, "seat", [place]).some(
        ({ meetingId, detail }) => meetingId === seat.meetingId && detail === seat.detail,
      )
      const isApart = !seat.detail.startsWith("stage/") && !theirs.some((other) => areNeighbours(seat, other))
      if (eventId === place.eventId && !closed && !cancelled && stays && isApart)
        complaints.push({
          text: `${place.name} keeps the seat ${seat.detail}, apart from the delegation on ${theirs.map(({ detail }) => detail)}`,
          unless: { codes: ["delegation_split"], names: [place.name], eventId: place.eventId },
        })
    }
    const hasTeller = (reading: Reading): boolean => holdingsOf(reading, "teller", membersOf(reading, old)).length > 0
    if (hasTeller(before) && !hasTeller(after))
      complaints.push({ text: `the old delegation of ${place.name} has no teller` })
    if (!messages.some(({ to, text }) => to === place.email && text.includes("您改编入")))
      complaints.push({ text: `${place.name} was not told of the delegation` })
  }
  return complaints
}
