import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { seatName } from "@/lib/core/venues/rules/seat-name"
import { layoutOfPlan } from "@/lib/core/venues/rules/stored"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import { groupedBy } from "@/lib/kernel/grouped"
import { db } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { type Occasion, publishedOccasion } from "../rules/as-published"
import { meetingOfCard, type TaskCardMove } from "../rules/card-moves"
import type { TaskRecord } from "../schema"
import { loadCardTaskHistory } from "./card-moves"

/** One card. `name` is null for somebody who is no longer on the list, and a seat is null if the hall does not have it. */
export type CardStep = {
  readonly key: string
  readonly kind: "move" | "make" | "remove" | "reprint"
  readonly name: string | null
  readonly from: SeatName | null
  readonly to: SeatName | null
}
export type MeetingCards = Pick<Occasion, "meetingId" | "title" | "start" | "room"> & {
  readonly steps: readonly CardStep[]
}

const holderOf = ({ card }: TaskCardMove): string => card.slice(card.indexOf(" ") + 1)

function kindOf({ from, to }: TaskCardMove): CardStep["kind"] {
  if (from === null) return "make"
  if (to === null) return "remove"
  return from === to ? "reprint" : "move"
}

/** These meetings as their published version has them, earliest first, each with the names of its seats. */
async function loadSeatedMeetings(
  eventId: string,
  ids: readonly string[],
): Promise<(Occasion & { seats: ReadonlyMap<string | null, SeatName> })[]> {
  const [plans, published] = await Promise.all([
    db().seatingPlan.findMany({
      where: { eventId, meetingId: { in: [...ids] } },
      select: {
        layout: true,
        hall: { select: { description: true } },
        meeting: { include: { room: { select: { name: true, venue: { select: { name: true } } } } } },
      },
      orderBy: [{ meeting: { startsAt: "asc" } }, { id: "asc" }],
    }),
    latestPublished(db(), eventId),
  ])
  return plans.map((plan) => {
    const { id: meetingId, title, startsAt: start, cancelledAt, roomId, room } = plan.meeting
    const place = room ? roomTitle({ name: room.name, venueName: room.venue.name }) : ""
    const drafted = { meetingId, title, start, cancelled: cancelledAt !== null, roomId, room: place, firstDay: "" }
    return {
      ...(published ? publishedOccasion(drafted, published.snapshot) : drafted),
      seats: new Map(hallGeometry(layoutOfPlan(plan)).seats.map((seat) => [seat.id, seatName(seat)])),
    }
  })
}

/** Which card goes where, by the id of each of these tasks that is unfinished and asks to move cards. Callers check permissions. */
export async function loadCardLists(
  eventId: string,
  tasks: readonly Pick<TaskRecord, "id" | "area" | "kind" | "status">[],
): Promise<Map<string, MeetingCards[]>> {
  const wanted = tasks.filter(({ area, kind, status }) => area === "cards" && kind === "OTHER" && status !== "DONE")
  if (wanted.length === 0) return new Map()
  const history = (await loadCardTaskHistory(eventId, db())).filter(({ id }) => wanted.some((task) => task.id === id))
  const all = history.flatMap(({ moves }) => moves)
  if (all.length === 0) return new Map()
  const [meetings, places] = await Promise.all([
    loadSeatedMeetings(eventId, [...new Set(all.map(({ card }) => meetingOfCard(card)))]),
    db().participation.findMany({
      where: { eventId, id: { in: [...new Set(all.map(holderOf))] } },
      select: { id: true, person: { select: { name: true } } },
    }),
  ])
  const names = new Map(places.map(({ id, person }) => [id, person.name]))
  const listCards = (moves: readonly TaskCardMove[]): MeetingCards[] => {
    const byMeeting = groupedBy(moves, ({ card }): string | null => meetingOfCard(card))
    return meetings
      .filter(({ meetingId, cancelled }) => !cancelled && byMeeting.has(meetingId))
      .map(({ meetingId, title, start, room, seats }) => {
        const steps = (byMeeting.get(meetingId) ?? []).map((move) => ({
          key: `${move.card} ${move.from}`,
          kind: kindOf(move),
          name: names.get(holderOf(move)) ?? null,
          from: seats.get(move.from) ?? null,
          to: seats.get(move.to) ?? null,
        }))
        return { meetingId, title, start, room, steps }
      })
  }
  return new Map(history.map(({ id, moves }) => [id, listCards(moves)]))
}
