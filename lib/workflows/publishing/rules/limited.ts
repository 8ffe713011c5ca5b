import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

/** The entries of `newer` with these ids in place of those of `older`; others stay as they were. */
function replaced<T extends { readonly id: string }>(
  older: readonly T[],
  newer: readonly T[],
  ids: ReadonlySet<string>,
): T[] {
  const fresh = new Map(newer.filter(({ id }) => ids.has(id)).map((item) => [item.id, item]))
  const kept = older.map((item) => fresh.get(item.id) ?? item)
  const known = new Set(older.map(({ id }) => id))
  return [...kept, ...[...fresh.values()].filter(({ id }) => !known.has(id))]
}

/**
 * The published plan with these meetings and people as they are in the draft. Everything else the office is still working
 * on stays unpublished. People, rooms and halls the meetings need come along.
 */
export function limitedPlan(
  published: PlanSnapshot,
  draft: PlanSnapshot,
  meetingIds: ReadonlySet<string>,
  personIds: ReadonlySet<string>,
): PlanSnapshot {
  const meetings = draft.meetings.filter(({ id }) => meetingIds.has(id))
  const seating = draft.seating.filter(({ meetingId }) => meetingIds.has(meetingId))
  const known = new Set(published.people.map(({ id }) => id))
  const needed = [
    ...meetings.flatMap((meeting) => [...meeting.attend, ...meeting.chair, ...meeting.speak, ...meeting.serve]),
    ...seating.flatMap((plan) => plan.seats.map((seat) => seat.participationId)),
  ]
  const people = new Set([...personIds, ...needed.filter((id) => !known.has(id))])
  const groups = new Set(draft.people.flatMap(({ id, groupId }) => (people.has(id) && groupId !== null ? groupId : [])))
  const gone = new Set(published.people.flatMap(({ id }) => (personIds.has(id) ? id : [])))
  for (const { id } of draft.people) gone.delete(id)
  return {
    ...published,
    groups: replaced(published.groups, draft.groups, groups),
    people: replaced(published.people, draft.people, people).filter(({ id }) => !gone.has(id)),
    rooms: replaced(published.rooms, draft.rooms, new Set(meetings.flatMap(roomIdsOf))),
    halls: replaced(published.halls, draft.halls, new Set(seating.map(({ hallId }) => hallId))),
    meetings: replaced(published.meetings, draft.meetings, meetingIds),
    seating: [...published.seating.filter(({ meetingId }) => !meetingIds.has(meetingId)), ...seating],
  }
}

/** A plan as if these people had not been on it. */
export function withoutParticipants(plan: PlanSnapshot, ids: readonly string[]): PlanSnapshot {
  if (ids.length === 0) return plan
  const others = (listed: readonly string[]): string[] => listed.filter((id) => !ids.includes(id))
  return {
    ...plan,
    people: plan.people.filter(({ id }) => !ids.includes(id)),
    meetings: plan.meetings.map((meeting) => ({
      ...meeting,
      attend: others(meeting.attend),
      chair: others(meeting.chair),
      speak: others(meeting.speak),
      serve: others(meeting.serve),
      ...(meeting.notOpenTo && { notOpenTo: others(meeting.notOpenTo) }),
    })),
  }
}
