import { roomIdsOf, roomsKey } from "@/lib/core/meetings/rules/rooms"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { PlanSnapshot, SnapshotMeeting } from "../schema"
import { publishedLayout } from "./chart-hall"

/** A meeting with those of its people who are in this plan: a record may have been erased or merged since. */
export function amongListed(meeting: SnapshotMeeting, listed: ReadonlySet<string>): SnapshotMeeting {
  const kept = (ids: readonly string[]): string[] => ids.filter((id) => listed.has(id))
  const { attend, chair, speak, serve } = meeting
  return { ...meeting, attend: kept(attend), chair: kept(chair), speak: kept(speak), serve: kept(serve) }
}

const listedIn = ({ people }: PlanSnapshot): Set<string> => new Set(people.map(({ id }) => id))

/** The draft with its closed meetings and their seats as they were published, whoever has come, gone or changed sides since. */
export function withClosed(draft: PlanSnapshot, published: PlanSnapshot, closedIds: readonly string[]): PlanSnapshot {
  const listed = listedIn(draft)
  const closed = new Map(published.meetings.filter(({ id }) => closedIds.includes(id)).map((old) => [old.id, old]))
  const seating = published.seating
    .filter(({ meetingId }) => closed.has(meetingId))
    .map((plan) => ({
      ...plan,
      ...publishedLayout(plan, draft, published),
      seats: plan.seats.filter(({ participationId }) => listed.has(participationId)),
    }))
  const withNeeded = <T extends { id: string }>(own: readonly T[], old: readonly T[], ids: (string | null)[]): T[] => [
    ...own,
    ...old.filter(({ id }) => ids.includes(id) && own.every((known) => known.id !== id)),
  ]
  const roomIds = [...closed.values()].flatMap(roomIdsOf)
  const hallIds = seating.map(({ hallId }) => hallId)
  return {
    ...draft,
    rooms: withNeeded(draft.rooms, published.rooms, roomIds),
    halls: withNeeded(draft.halls, published.halls, hallIds),
    meetings: draft.meetings.map((meeting) => {
      const old = closed.get(meeting.id)
      return old ? { ...amongListed(old, listed), ...pick(meeting, ["parentId", "code"]) } : meeting
    }),
    seating: [...draft.seating.filter(({ meetingId }) => !closed.has(meetingId)), ...seating].sort((a, b) =>
      a.meetingId.localeCompare(b.meetingId),
    ),
  }
}

/** The first closed meeting of which the `next` plan says something else than the published one. */
export function closedChangedBy(
  next: PlanSnapshot,
  published: PlanSnapshot,
  closedIds: readonly string[],
): SnapshotMeeting | undefined {
  const listed = listedIn(next)
  const factsOf = (meeting: SnapshotMeeting) => {
    const { attend, chair, speak, serve } = amongListed(meeting, listed)
    return {
      ...pick(meeting, ["title", "kind", "startsAt", "endsAt", "cancelled", "chairText", "agenda"]),
      rooms: roomsKey(meeting),
      lists: [attend, chair, speak, serve].map((ids) => [...ids].sort()),
    }
  }
  return published.meetings
    .filter(({ id }) => closedIds.includes(id))
    .find((old) => {
      const fresh = next.meetings.find(({ id }) => id === old.id)
      return !fresh || !isSame(factsOf(old), factsOf(fresh))
    })
}
