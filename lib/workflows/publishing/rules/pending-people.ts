import { inOnlyOne } from "@/lib/kernel/in-only-one"
import { isSame } from "@/lib/kernel/same"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"

type Seating = PlanSnapshot["seating"][number]
type Subjects = { readonly personIds: ReadonlySet<string>; readonly recastIds: ReadonlySet<string> }

/** The people whose part in this meeting the draft has changed, although neither a late change nor leave concerns them. */
function findPending(
  old: SnapshotMeeting,
  fresh: SnapshotMeeting,
  addedOrRemoved: ReadonlySet<string>,
  subjects: Subjects,
): Set<string> {
  const switched =
    old.open === fresh.open
      ? [...inOnlyOne(old.attend, fresh.attend), ...inOnlyOne(old.notOpenTo, fresh.notOpenTo)]
      : []
  const pending = new Set([...addedOrRemoved, ...switched])
  for (const id of subjects.personIds) pending.delete(id)
  for (const id of inOnlyOne([...old.chair, ...old.speak], [...fresh.chair, ...fresh.speak]))
    if (subjects.recastIds.has(old.id) || !addedOrRemoved.has(id)) pending.delete(id)
  for (const { participationId, substituteId } of [...(old.away ?? []), ...(fresh.away ?? [])])
    if (substituteId && !pending.has(participationId)) pending.delete(substituteId)
  return pending
}

function restoreMeeting(old: SnapshotMeeting, fresh: SnapshotMeeting, pending: ReadonlySet<string>): SnapshotMeeting {
  function merge<Entry extends string | { participationId: string }>(
    was: readonly Entry[] = [],
    is: readonly Entry[] = [],
  ): Entry[] {
    const isPending = (entry: string | { participationId: string }): boolean =>
      pending.has(typeof entry === "string" ? entry : entry.participationId)
    const others = is.filter((entry) => !isPending(entry))
    return isSame(
      others,
      was.filter((entry) => !isPending(entry)),
    )
      ? [...was]
      : [...others, ...was.filter(isPending)]
  }
  const unlessEmpty = <Entry>(entries: Entry[]): Entry[] | undefined => (entries.length > 0 ? entries : undefined)
  return {
    ...fresh,
    attend: merge(old.attend, fresh.attend),
    chair: merge(old.chair, fresh.chair),
    speak: merge(old.speak, fresh.speak),
    serve: merge(old.serve, fresh.serve),
    notOpenTo: unlessEmpty(merge(old.notOpenTo, fresh.notOpenTo)),
    away: unlessEmpty(merge(old.away, fresh.away)),
    calls: unlessEmpty(merge(old.calls, fresh.calls)),
  }
}

/** A published seat is kept unless somebody else is published on it. */
function restoreSeats(old: Seating | undefined, fresh: Seating, pending: ReadonlySet<string>): Seating {
  const seats = fresh.seats.filter(({ participationId }) => !pending.has(participationId))
  const taken = new Set(seats.map(({ seatId }) => seatId))
  const former = old?.hallId === fresh.hallId ? old.seats : []
  const kept = former.filter(({ participationId, seatId }) => pending.has(participationId) && !taken.has(seatId))
  return { ...fresh, seats: [...seats, ...kept] }
}

/**
 * The draft, with those whom it adds, removes or sends to other meetings put back as published. A late change publishes only some
 * meetings, and would give them half of their new schedule.
 */
export function withoutPendingPeople(published: PlanSnapshot, draft: PlanSnapshot, subjects: Subjects): PlanSnapshot {
  const addedOrRemoved = new Set(
    inOnlyOne(
      published.people.map(({ id }) => id),
      draft.people.map(({ id }) => id),
    ),
  )
  const oldMeetings = new Map(published.meetings.map((meeting) => [meeting.id, meeting]))
  const seating = new Map(draft.seating.map((plan) => [plan.meetingId, plan]))
  const meetings = draft.meetings.map((fresh) => {
    const old = oldMeetings.get(fresh.id)
    if (!old) return fresh
    const pending = findPending(old, fresh, addedOrRemoved, subjects)
    if (pending.size === 0) return fresh
    const seats = seating.get(fresh.id)
    const oldSeats = published.seating.find(({ meetingId }) => meetingId === fresh.id)
    if (seats) seating.set(fresh.id, restoreSeats(oldSeats, seats, pending))
    return restoreMeeting(old, fresh, pending)
  })
  return { ...draft, meetings, seating: [...seating.values()] }
}
