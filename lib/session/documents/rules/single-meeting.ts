import type { EventSettings } from "@/lib/core/events/schema"
import { groupKindOf, type Participant } from "@/lib/core/people/schema"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatName } from "@/lib/core/venues/rules/seat-name"
import type { HallDescription } from "@/lib/core/venues/schema"
import { DEFAULT_ZONE, dayOf } from "@/lib/kernel/zoned"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

const HALL = "hall"

type SingleMeeting = {
  meeting: Pick<PlanSnapshot["meetings"][number], "id" | "title" | "kind" | "startsAt" | "endsAt"> &
    Record<"attend" | "chairs" | "speakers", string[]>
  hall: HallDescription
  roster: Participant[]
  customs: EventSettings
  assignments: readonly { seatId: string; person: { id: string } }[]
}

/** Seats that are not stored, as the papers read plans: one event with one hall and one meeting. `now` gives a day to a meeting without one. */
export function singleMeetingSnapshot(
  file: SingleMeeting,
  now: Date,
  zone: string = DEFAULT_ZONE,
): { snapshot: PlanSnapshot; meetingId: string } {
  const { meeting, hall, roster, customs } = file
  const seatOf = new Map(hallGeometry(hall).seats.map((seat) => [seat.id, seat]))
  const day = dayOf(meeting.startsAt ? new Date(meeting.startsAt) : now, zone)
  const groups = new Map<string, PlanSnapshot["groups"][number]>()
  for (const { groupId, groupName, groupShortName, groupPosition, category } of roster) {
    if (groupId === null || groups.has(groupId)) continue
    const kind = groupKindOf(category)
    groups.set(groupId, { id: groupId, kind, name: groupName, shortName: groupShortName, position: groupPosition })
  }
  const { id, title, kind, startsAt, endsAt, attend, chairs, speakers } = meeting
  return {
    meetingId: id,
    snapshot: {
      format: 2,
      event: {
        id: "event",
        title,
        shortTitle: title,
        startsOn: day,
        endsOn: day,
        zone,
        settings: customs,
      },
      groups: [...groups.values()],
      people: roster,
      rooms: [{ id: HALL, name: hall.name, floor: "", venueId: "", venueName: "", address: "" }],
      halls: [{ id: HALL, roomId: HALL, name: hall.name, description: hall }],
      meetings: [
        {
          id,
          parentId: null,
          code: id,
          title,
          kind,
          startsAt,
          endsAt,
          roomId: HALL,
          scopeText: "",
          chairText: "",
          note: "",
          dress: "",
          cancelled: false,
          agenda: [],
          attend,
          chair: chairs,
          speak: speakers,
          serve: [],
        },
      ],
      seating: [
        {
          meetingId: id,
          hallId: HALL,
          seats: file.assignments.flatMap(({ seatId, person }) => {
            const seat = seatOf.get(seatId)
            return seat ? { seatId, participationId: person.id, ...seatName(seat) } : []
          }),
        },
      ],
    },
  }
}
