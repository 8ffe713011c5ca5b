import { eventFor } from "@/lib/core/events/queries/access"
import { mayDecidePresence } from "@/lib/core/presence/policy"
import {
  type MeetingLeave,
  recordMeetingLeave,
  redoMeetingLeave,
  undoMeetingLeave,
} from "@/lib/core/presence/store/meeting-leave"
import type { RecordRefusal } from "@/lib/core/presence/store/record"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { changeInput, loadAbsences } from "../queries/change"
import type { ApplyChangeInput } from "../schema/change"
import type { OpenPlan } from "./open"

export type AbsenceRefusal = RecordRefusal | { readonly code: "absence_needs_organiser" }

/** Gives approved leave from the plan's meeting to those whom a change marks as absent or replaces. */
export async function recordAbsences(
  tx: Tx,
  actor: Actor,
  { situation, hall, plan, event, membership }: OpenPlan,
  { change, reason = "", approvedBy = "" }: ApplyChangeInput,
): Promise<Outcome<MeetingLeave[], AbsenceRefusal>> {
  const input = changeInput({ ...situation, hall, plan }, event.settings)
  const absences = await loadAbsences(event.id, input, change, tx)
  if (absences.length > 0 && !mayDecidePresence(actor, membership)) return refuse({ code: "absence_needs_organiser" })
  const writing = { tx, actor, event, now: clock.now() }
  const meetingId = situation.meeting.id
  const leaves: MeetingLeave[] = []
  for (const absence of absences) {
    const recorded = await recordMeetingLeave(writing, { ...absence, meetingId, reason, approvedBy })
    if (!recorded.ok) return recorded
    leaves.push(recorded.value)
  }
  return accept(leaves)
}

/** Takes back the leave that was entered with a change of seats, or lets it stand again. */
export async function turnAbsences(
  tx: Tx,
  actor: Actor,
  eventId: string,
  leaves: readonly MeetingLeave[],
  redo: boolean,
): Promise<Outcome<null>> {
  const access = await eventFor(actor, eventId, tx)
  if (!access || !mayDecidePresence(actor, access.membership)) return refuse({ code: "absence_needs_organiser" })
  const writing = { tx, actor, event: access.event, now: clock.now() }
  for (const leave of leaves) {
    const turned = await (redo ? redoMeetingLeave : undoMeetingLeave)(writing, leave)
    if (!turned.ok) return turned
  }
  return accept(null)
}
