import { deadBefore } from "@/lib/core/directory/queries/deaths"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName } from "@/lib/core/venues/rules/seat-name"
import { seatsInWalkingOrder } from "@/lib/core/venues/rules/walking-order"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import { DAY } from "@/lib/kernel/day-minutes"
import { type Interval, toMinutes } from "@/lib/kernel/interval"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import { meetingOnCards } from "../rules"
import { CARD_DAYS_AHEAD } from "../schema"
import { publishedMeetings } from "./published"

export type CardText = { name: string; post: string }
const BLANK: CardText = { name: "", post: "" }

async function shownMeeting(roomId: string, meetingId: string | undefined, now: Date) {
  const minute = toMinutes(now)
  const period = { from: minute - DAY, to: minute + CARD_DAYS_AHEAD * DAY }
  const meetings = (await publishedMeetings({ period, roomId }, now))
    .filter(({ meeting }) => !meeting.cancelled)
    .map((entry) => {
      const seating = entry.plan.seating.find((plan) => plan.meetingId === entry.meeting.id)
      return { ...entry, seating, isSeated: seating !== undefined }
    })
  return meetingId ? meetings.find(({ meeting }) => meeting.id === meetingId) : meetingOnCards(meetings, minute)
}
type ShownMeeting = NonNullable<Awaited<ReturnType<typeof shownMeeting>>>

/** By seat. As on paper, there is no card for somebody who has died since the version was published. */
async function textsOf({ plan, seating }: ShownMeeting, onlySeat?: string): Promise<Map<string, CardText>> {
  const seats = (seating?.seats ?? []).filter(({ seatId }) => onlySeat === undefined || seatId === onlySeat)
  const dead = await deadBefore(seats.map(({ participationId }) => participationId))
  const people = new Map(plan.people.map((person) => [person.id, person]))
  return new Map(
    seats.map(({ seatId, participationId }) => {
      const person = dead.has(participationId) ? undefined : people.get(participationId)
      return [seatId, person ? { name: person.name, post: unitAndPost(person) } : BLANK]
    }),
  )
}

/** What the card at a seat shows now, by the newest published version. It is blank where nobody sits, so that no old name stays. */
export async function cardAt(
  roomId: string,
  { seat, meeting }: { seat: string; meeting?: string },
  now: Date,
): Promise<CardText> {
  const shown = await shownMeeting(roomId, meeting, now)
  return (shown && (await textsOf(shown, seat)).get(seat)) ?? BLANK
}

export type RoomCards = {
  meeting: (Interval & { id: string; title: string }) | null
  /** Every seat of the hall, in walking order. */
  seats: (CardText & { seatId: string; label: SeatName })[]
}

/** The meeting that a room's cards show, with all of them. */
export async function cardsIn(roomId: string, meetingId: string | undefined, now: Date): Promise<RoomCards> {
  const shown = await shownMeeting(roomId, meetingId, now)
  if (!shown) return { meeting: null, seats: [] }
  const { meeting, plan, seating, from, to } = shown
  const hall = hallOfChart(plan, seating)
  const texts = await textsOf(shown)
  return {
    meeting: { id: meeting.id, title: meeting.title, from, to },
    seats: (hall ? seatsInWalkingOrder(hallGeometry(hall.description)) : []).map((seat) => ({
      seatId: seat.id,
      label: seatName(seat),
      ...(texts.get(seat.id) ?? BLANK),
    })),
  }
}
