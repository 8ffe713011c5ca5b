import type { OpenMatter } from "@/lib/core/contracts/meeting-state"
import { eventFor } from "@/lib/core/events/queries/access"
import { mayChangeState } from "@/lib/core/meeting-state/policy"
import { stateOfMeeting } from "@/lib/core/meeting-state/queries"
import { closedAt, usualEnd } from "@/lib/core/meeting-state/rules"
import type { TimedMeeting } from "@/lib/core/meeting-state/schema"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Zone } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { MEETING_STATES } from "@/lib/workflows/nouns/answers/meeting-state"
import type { StateView } from "./schema"

/** A meeting as it was published, or else as the draft has it. Null when it is cancelled or has no time. Callers check permissions. */
export async function timedMeeting({ eventId, meetingId: id }: MeetingInEvent, tx: Tx): Promise<TimedMeeting | null> {
  const published = (await latestPublished(tx, eventId))?.snapshot.meetings.find((meeting) => meeting.id === id)
  if (published?.cancelled) return null
  const { title, startsAt, endsAt } =
    published ?? (await tx.meeting.findFirst({ where: { id, eventId, cancelledAt: null } })) ?? {}
  return title !== undefined && startsAt && endsAt
    ? { id, title, from: toMinutes(new Date(startsAt)), to: toMinutes(new Date(endsAt)) }
    : null
}

/** The state of a meeting for its control. Null when the actor may not see the event, and as `timedMeeting`. */
export async function stateViewFor(actor: Actor, input: MeetingInEvent, now: Date): Promise<StateView | null> {
  const access = await eventFor(actor, input.eventId)
  const meeting = access && (await timedMeeting(input, db()))
  if (!access || !meeting) return null
  return {
    eventId: input.eventId,
    meeting,
    state: await stateOfMeeting(meeting.id),
    zone: access.event.zone,
    now: now.getTime(),
    mayChange: mayChangeState(actor, access.membership),
  }
}

/** `endsAt`: the instant of closing that is proposed. */
type StillOpen = {
  readonly zone: Zone
  readonly endsAt: number
  readonly matters: readonly (OpenMatter & { readonly noun: string })[]
}

/** What all nouns still have open at a meeting. Refusals: no_such_event, not_allowed, meeting_not_held. */
export async function stillOpenAt(actor: Actor, input: MeetingInEvent, now: Date): Promise<Outcome<StillOpen>> {
  const access = await eventFor(actor, input.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayChangeState(actor, access.membership)) return refuse({ code: "not_allowed" })
  const { event } = access
  const meeting = await timedMeeting(input, db())
  if (!meeting) return refuse({ code: "meeting_not_held" })
  const matters = await Promise.all(
    Object.entries(MEETING_STATES).map(async ([name, { stillOpen }]) => {
      const own = await stillOpen({ event, meeting, now })
      return own.map((matter) => ({ ...matter, noun: name }))
    }),
  )
  const state = await stateOfMeeting(meeting.id)
  return accept({
    zone: event.zone,
    endsAt: closedAt(state) ?? usualEnd(state, meeting, now.getTime()),
    matters: matters.flat(),
  })
}
