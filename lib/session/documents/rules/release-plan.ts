import type { ReleaseSnapshot } from "@/lib/seating/schema/release"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

/** Converts a release to a plan with one meeting, so that all seating documents can be printed from it. */
export function planOfRelease(release: ReleaseSnapshot): PlanSnapshot {
  const { event, meeting, groups, people, room, hall, seats, companions } = release
  return {
    format: 2,
    event,
    groups,
    people,
    rooms: room ? [room] : [],
    halls: [hall],
    meetings: [
      {
        ...meeting,
        parentId: null,
        roomId: room?.id ?? null,
        scopeText: "",
        chairText: "",
        note: "",
        dress: "",
        cancelled: false,
        agenda: [],
        serve: [],
      },
    ],
    seating: [{ meetingId: meeting.id, hallId: hall.id, seats, companions }],
  }
}
