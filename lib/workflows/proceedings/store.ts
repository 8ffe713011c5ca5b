import type { MeetingNow, StateChange } from "@/lib/core/contracts/meeting-state"
import { inEventAs } from "@/lib/core/events/store/lock"
import { mayChangeState } from "@/lib/core/meeting-state/policy"
import { stateOfMeeting } from "@/lib/core/meeting-state/queries"
import { mayFollow, typedEnd, usualEnd } from "@/lib/core/meeting-state/rules"
import type { MeetingState } from "@/lib/core/meeting-state/schema"
import { writeState } from "@/lib/core/meeting-state/store"
import { recordWebhooks } from "@/lib/core/webhooks/store/record"
import { timeAtMeeting } from "@/lib/day/attendance/rules/roll"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import type { RunPress } from "@/lib/day/run-sheet/schema"
import { takePresses } from "@/lib/day/run-sheet/store/press"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { MEETING_STATES } from "@/lib/workflows/nouns/answers/meeting-state"
import { timedMeeting } from "./queries"
import type { ChangeStateInput } from "./schema"

/** Writes a state and tells every noun. */
async function applyState(change: StateChange): Promise<Outcome<null>> {
  const { tx, actor, event, meeting, before, after, now } = change
  await writeState(tx, actor, { eventId: event.id, meetingId: meeting.id, title: meeting.title }, after)
  if ((after.phase === "closed") !== (before.phase === "closed")) {
    const kind = after.phase === "closed" ? "meeting.closed" : "meeting.reopened"
    await recordWebhooks(tx, [{ kind, data: { eventId: event.id, meetingId: meeting.id } }], now)
  }
  for (const { onStateChange } of Object.values(MEETING_STATES)) {
    const followed = await onStateChange?.(change)
    if (followed && !followed.ok) return followed
  }
  return accept(null)
}

function instantAsked(
  input: ChangeStateInput,
  before: MeetingState,
  { event: { zone }, meeting, now }: MeetingNow,
): Outcome<number> {
  if (input.to !== "closed") return accept(now.getTime())
  if (input.time === undefined) return accept(usualEnd(before, meeting, now.getTime()))
  const typed = timeAtMeeting({ startsAt: meeting.from * 60_000, endsAt: meeting.to * 60_000, zone }, input.time)
  return typedEnd(typed, meeting, now.getTime())
}

/**
 * Changes the state of a meeting, in one transaction with all that follows from it. A second press for the same state changes
 * nothing. Refusals: meeting_not_held, changed_meanwhile, those of `typedEnd` and `inEventAs`, and those of the nouns.
 */
export const changeMeetingState = (actor: Actor, input: ChangeStateInput, now: Date): Promise<Outcome<null>> =>
  inEventAs(actor, input.eventId, mayChangeState, async (tx, event) => {
    const meeting = await timedMeeting(input, tx)
    if (!meeting) return refuse({ code: "meeting_not_held" })
    const before = await stateOfMeeting(meeting.id, tx)
    if (before.phase !== input.to && !mayFollow(before.phase, input.to)) return refuse({ code: "changed_meanwhile" })
    if (before.phase === input.to && !(input.to === "closed" && input.time)) return accept(null)
    const since = instantAsked(input, before, { event, meeting, now })
    if (!since.ok) return since
    const after = { phase: input.to, since: since.value, reason: input.to === "reopened" ? input.reason : "" }
    return applyState({ tx, actor, event, meeting, now, before, after })
  })

/** Takes presses on a run sheet. Its first step begins the meeting and its last closes it. Refusals: see `takePresses`. */
export const pressSteps = (actor: Actor, input: MeetingInEvent, presses: readonly RunPress[], now: Date) =>
  takePresses(actor, { ...input, presses, applyState }, now)
