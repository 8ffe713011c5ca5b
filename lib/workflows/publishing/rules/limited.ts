import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { withoutPendingPeople } from "./pending-people"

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
    rooms: replaced(published.rooms, draft.rooms, new Set(meetings.flatMap(({ roomId }) => roomId ?? []))),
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

/** What late changes have touched. */
export type Touched = {
  /** Meetings with other people or seats, including the following. */
  readonly meetingIds: ReadonlySet<string>
  /** Meetings at another time or in another room. */
  readonly movedIds: ReadonlySet<string>
  /** Meetings that are cancelled, or restored by an undo. */
  readonly cancelledIds: ReadonlySet<string>
  readonly changesDays: boolean
  /** Meetings with another chair or speaker. */
  readonly recastIds: ReadonlySet<string>
  readonly personIds: ReadonlySet<string>
}

/**
 * The published plan with late changes. Of the meetings they touch it takes from the draft who comes and who sits where;
 * time and room only where the changes are about these, and the words of chair and agenda with another chair or speaker.
 * Meetings that were never published stay so, as do the sign-ups and removals of other people.
 */
export function withLateChanges(published: PlanSnapshot, wholeDraft: PlanSnapshot, touched: Touched): PlanSnapshot {
  const draft = withoutPendingPeople(published, wholeDraft, touched)
  const drafted = new Map(draft.meetings.map((meeting) => [meeting.id, meeting]))
  const meetings = published.meetings.flatMap(
    ({ away: _, open: _open, notOpenTo: _notOpenTo, calls: oldCalls, ...old }) => {
      const fresh = touched.meetingIds.has(old.id) ? drafted.get(old.id) : undefined
      if (!fresh) return []
      const isRecast =
        touched.recastIds.has(old.id) ||
        (["chair", "speak"] as const).some((role) => `${old[role]}` !== `${fresh[role]}`)
      // The numbers of a call belong to the agenda that is published with it.
      const calls = isRecast || isSame(old.agenda, fresh.agenda) ? fresh.calls : oldCalls
      return {
        ...old,
        ...(calls && { calls }),
        ...pick(fresh, ["attend", "chair", "speak", "serve"]),
        ...(fresh.open ? { open: true } : {}),
        ...(fresh.notOpenTo && { notOpenTo: fresh.notOpenTo }),
        ...(fresh.away ? { away: fresh.away } : {}),
        ...(touched.movedIds.has(old.id) ? pick(fresh, ["startsAt", "endsAt", "roomId"]) : {}),
        ...(touched.cancelledIds.has(old.id) ? pick(fresh, ["cancelled"]) : {}),
        ...(isRecast ? pick(fresh, ["chairText", "agenda"]) : {}),
      }
    },
  )
  const seating = meetings.flatMap(({ id, roomId, away = [] }) => {
    const seatsIn = (plan: PlanSnapshot) => plan.seating.filter(({ meetingId }) => meetingId === id)
    if (roomId === drafted.get(id)?.roomId) return seatsIn(draft)
    // The draft has a room that has not been published. Its seats hold only while they are still in the old hall.
    const absent = new Set(away.map(({ participationId }) => participationId))
    const leftBehind = seatsIn(draft).filter(({ hallId }) => hallId === seatsIn(published)[0]?.hallId)
    return (leftBehind.length > 0 ? leftBehind : seatsIn(published)).map((old) => ({
      ...old,
      seats: old.seats.filter((seat) => !absent.has(seat.participationId)),
    }))
  })
  const rooms = draft.rooms.filter(({ id }) => !published.rooms.some((room) => room.id === id))
  const meetingIds = new Set(meetings.map(({ id }) => id))
  const event = touched.changesDays
    ? { ...published.event, ...pick(draft.event, ["startsOn", "endsOn"]) }
    : published.event
  // A newcomer's ticket also holds for the open sessions, which the change does not touch.
  const ticketed = published.meetings.map(({ notOpenTo: before = [], ...meeting }) => {
    const notOpenTo = [
      ...before.filter((id) => !touched.personIds.has(id)),
      ...(drafted.has(meeting.id) ? (drafted.get(meeting.id)?.notOpenTo ?? []) : before).filter((id) =>
        touched.personIds.has(id),
      ),
    ].sort()
    return meeting.open && notOpenTo.length > 0 ? { ...meeting, notOpenTo } : meeting
  })
  return limitedPlan(
    { ...published, event, meetings: ticketed },
    { ...draft, meetings, seating, rooms },
    meetingIds,
    touched.personIds,
  )
}
