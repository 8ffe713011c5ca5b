import { eventSettings } from "@/lib/core/events/schema"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { meeting, person } from "./paper-plan"

const NAMES = { ann: "Ann van der Meer", bob: "Bob Ray", cara: "Cara Ortiz-Lindqvist", dan: "Dan Wu", eve: "Eve Adler" }

/** A session on 6 May 2027 in UTC. `when` is like "09:00-10:30", and the first of the `rooms` is the main one. */
export function session(
  title: string,
  when: string,
  rooms: string[],
  more: Partial<SnapshotMeeting> = {},
): SnapshotMeeting {
  const [startsAt = null, endsAt = null] = when.split("-").map((time) => `2027-05-06T${time}:00.000Z`)
  const [roomId = null, ...otherRoomIds] = rooms
  return meeting(title, title, {
    kind: "OTHER",
    startsAt,
    endsAt,
    roomId,
    ...(otherRoomIds.length > 0 && { otherRoomIds }),
    ...more,
  })
}

/** An ordinary event of five people in one venue. The id of a room is its name, and the rooms are in alphabetical order. */
export function conferencePlan(meetings: readonly SnapshotMeeting[]): PlanSnapshot {
  const rooms = new Set(meetings.flatMap(({ roomId, otherRoomIds = [] }) => (roomId ? [roomId, ...otherRoomIds] : [])))
  return {
    format: 2,
    event: {
      id: "event",
      title: "Spring Forum",
      shortTitle: "Forum",
      startsOn: "2027-05-06",
      endsOn: "2027-05-07",
      zone: "UTC",
      settings: eventSettings.parse({ eventType: "ordinary" }),
    },
    groups: [],
    people: Object.entries(NAMES).map(([id, name]) => person(id, name)),
    rooms: [...rooms]
      .sort()
      .map((id) => ({ id, name: id, floor: "", venueId: "v", venueName: "Town Hall", address: "" })),
    halls: [],
    meetings,
    seating: [],
  }
}
