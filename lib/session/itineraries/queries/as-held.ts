import type { EventState } from "@/lib/core/contracts/change"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { stateOfMeeting } from "@/lib/core/meeting-state/queries"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { withPastDetails } from "@/lib/core/people/queries/past-details"
import type { Participant } from "@/lib/core/people/schema"
import { stateOfEvent } from "@/lib/core/presence/queries/event-state"
import { toMinutes } from "@/lib/kernel/interval"
import { pickJoinDetails } from "@/lib/kernel/joining/details"
import type { Tx } from "@/lib/platform/db"
import type { PlanSnapshot, SnapshotMeeting } from "../schema"
import { PLAN_KEY, storedPlan } from "./stored-plan"

type WithPeople = { readonly meeting: MeetingPlan; readonly participants: readonly Participant[] }

const LISTS = [
  ["ATTEND", "attend"],
  ["CHAIR", "chair"],
  ["SPEAK", "speak"],
  ["SERVE", "serve"],
] as const

export const scopesOf = (meeting: SnapshotMeeting): MeetingPlan["scopes"] =>
  LISTS.flatMap(([role, list]) =>
    meeting[list].map((participationId) => ({
      role,
      kind: "PERSON" as const,
      ref: "",
      participationId,
      ...meeting.calls?.find((call) => call.participationId === participationId),
    })),
  )

/** The event with only its published meetings, each with the time, room and people that `plan` gives it. Callers check permissions. */
export async function asPublished(tx: Tx, plan: PlanSnapshot, given?: EventState): Promise<EventState> {
  const state = given ?? (await stateOfEvent(plan.event.id, tx))
  const drafted = new Map(state.meetings.map((meeting) => [meeting.id, meeting]))
  const minutes = (iso: string | null): number | null => (iso === null ? null : toMinutes(new Date(iso)))
  const meetings = plan.meetings.flatMap((published) => {
    const { id, parentId, roomId, otherRoomIds = [], cancelled, startsAt, endsAt } = published
    const meeting = drafted.get(id)
    const hours = { from: minutes(startsAt), to: minutes(endsAt) }
    return meeting
      ? {
          ...meeting,
          ...hours,
          parentId,
          roomId,
          otherRoomIds,
          ...pickJoinDetails(published),
          cancelled,
          scopes: scopesOf(published),
        }
      : []
  })
  return { ...state, meetings }
}

/**
 * A closed meeting of a session is for those for whom it was published at its close, in the categories that they had then: the
 * session's list goes on changing. Any other meeting is as drafted. One that is over has the posts of its time. Callers check permissions.
 */
export async function asHeld(tx: Tx, event: EventHead, drafted: WithPeople): Promise<WithPeople> {
  const { meeting } = drafted
  const { people: participants } = await withPastDetails({ people: drafted.participants }, event.id, meeting.id, tx)
  if (!meeting.closed || isSmallMeeting(event)) return { meeting, participants }
  const { since } = await stateOfMeeting(meeting.id, tx)
  const where = { eventId: event.id, status: "PUBLISHED" } as const
  const newest = { orderBy: { number: "desc" }, select: PLAN_KEY } as const
  const version =
    (await tx.planVersion.findFirst({ ...newest, where: { ...where, publishedAt: { lte: new Date(since) } } })) ??
    (await tx.planVersion.findFirst({ ...newest, where }))
  const published = version && (await storedPlan(tx, version))
  const lists = published?.meetings.find(({ id }) => id === meeting.id)
  if (!published || !lists) return { meeting, participants }
  const categories = new Map(published.people.map(({ id, category }) => [id, category]))
  return {
    meeting: { ...meeting, scopes: scopesOf(lists) },
    participants: participants.map((person) => ({ ...person, category: categories.get(person.id) ?? person.category })),
  }
}
