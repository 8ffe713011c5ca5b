import { joinedRoom } from "@/lib/core/meetings/rules/rooms"
import { pick } from "@/lib/kernel/pick"
import type { ItineraryEntry, PlanSnapshot } from "../schema"
import { entriesIn, lineOf, scheduledMeetings, sessionsOf } from "./sessions"

/**
 * Everybody's schedule: participation id → lines by time, parents before children. Each meeting is listed once, in the
 * person's main role, also when they do not come (`away`). Headings and unscheduled meetings are left out. People without
 * a meeting have []. `only`: just these people.
 */
export function itinerariesOf(plan: PlanSnapshot, only?: ReadonlySet<string>): Map<string, ItineraryEntry[]> {
  const sessions = sessionsOf(plan, only)
  return new Map(plan.people.filter(({ id }) => only?.has(id) ?? true).map(({ id }) => [id, entriesIn(sessions, id)]))
}

/** Every scheduled session, for readers outside the event. Only titles, times and places pass: other texts may name people. */
export const publicEntries = (plan: PlanSnapshot): ItineraryEntry[] =>
  scheduledMeetings(plan).map((meeting) => {
    const line = lineOf(meeting, joinedRoom(meeting, plan.rooms))
    return {
      ...pick(line, ["meetingId", "title", "startsAt", "endsAt", "cancelled", "removed", "sequence"]),
      ...pick(line, ["room", "floor", "venue", "address"]),
      ...(line.remote && { remote: true }),
      open: meeting.open,
      role: "ATTEND",
      seat: null,
      chairText: "",
      note: "",
      dress: "",
    }
  })
