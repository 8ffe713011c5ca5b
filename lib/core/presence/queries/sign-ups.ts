import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import { readPlan } from "@/lib/core/meetings/queries/known-plan"
import { type SignUpChanges, signUpChanges } from "@/lib/core/meetings/rules/attendees"
import { resolveScope } from "@/lib/core/meetings/rules/resolve"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Actor } from "@/lib/kernel/actor"
import { findUngrouped, type Ungrouped } from "../rules/ungrouped"
import { presenceOf } from "./presence"

/** `unmatched`: sessions whose participants, or a part of them, name nobody on the list. */
export type AttendeeGaps = SignUpChanges & { unmatched: MeetingPlan[]; ungrouped: Ungrouped[] }

/** Where the sessions differ from the sign-ups. Null when the event has none, or the actor may not edit its sessions. */
export async function signUpChangesFor(actor: Actor, eventId: string): Promise<AttendeeGaps | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !eventTraits(access.event).hasOpenSessions || !mayEditArea(actor, access.membership, "meetings"))
    return null
  const plan = await readPlan(access.event)
  const roster = await plan.roster()
  const changes = signUpChanges(plan.meetings, roster)
  const namesNobody = ({ scopeText, scopes }: MeetingPlan): boolean =>
    scopeText !== "" &&
    (scopes.some(({ role, kind }) => role === "ATTEND" && kind === "TEXT") ||
      resolveScope(scopes, roster.participants, ["ATTEND"]).size === 0)
  const updated = new Set(changes.updated.map(({ id }) => id))
  const others = plan.meetings.filter(
    ({ id, from, cancelled, closed }) => from !== null && !cancelled && !closed && !updated.has(id),
  )
  // Sign-ups that wait to be applied have their own warning.
  const meetings = plan.meetings.map((meeting) => changes.updated.find(({ id }) => id === meeting.id) ?? meeting)
  const ungrouped = findUngrouped(
    { meetings, participants: roster.participants, presence: await presenceOf(eventId) },
    roster,
  )
  return { ...changes, ungrouped, unmatched: roster.participants.length > 0 ? others.filter(namesNobody) : [] }
}
