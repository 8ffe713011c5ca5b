import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { checkSlot, type TimeRefusal } from "@/lib/core/meetings/rules/meeting-time"
import type { MoveMeeting } from "@/lib/core/meetings/schema"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { type MoveEffect, moveEffect } from "../rules/move-effect"
import { type MoveImpact, moveImpact } from "../rules/move-impact"
import type { ConflictPlan } from "../schema"
import { dependentsOf } from "./dependents"
import { conflictPlanOf } from "./plan"

export type MovePreview = MoveEffect & {
  /** The current plan, needed to word the findings. */
  plan: ConflictPlan
  touches: MoveImpact
  /** The number of the published version that contains these meetings; null when none does. */
  publishedIn: number | null
}
export type PreviewRefusal =
  | TimeRefusal
  | { readonly code: "no_such_event" }
  | { readonly code: "not_allowed" }
  | { readonly code: "no_such_meeting" }
  | { readonly code: "no_such_room" }

/**
 * Previews a move without writing anything: conflicts that would arise or disappear, people affected, and everything
 * that depends on the meetings (seats, tasks, notices, prints, approvals, the published version). Requires the same
 * permission as the move.
 */
export async function previewMove(
  actor: Actor,
  input: Omit<MoveMeeting, "revision">,
): Promise<Outcome<MovePreview, PreviewRefusal>> {
  const access = await eventFor(actor, input.eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "meetings")) return refuse({ code: "not_allowed" })
  const slot = checkSlot(input.from, input.to)
  if (!slot.ok) return slot
  const plan = await conflictPlanOf(access.event)
  if (!plan.meetings.some((meeting) => meeting.id === input.meetingId)) return refuse({ code: "no_such_meeting" })
  if (input.roomId !== null && !plan.rooms.some((room) => room.id === input.roomId))
    return refuse({ code: "no_such_room" })
  const { bound, publishedVersion } = await dependentsOf(input.eventId)
  const effect = moveEffect(plan, input)
  const touches = moveImpact(bound, (id) => plan.meetings.find((meeting) => meeting.id === id), effect.moved)
  return accept({ ...effect, plan, touches, publishedIn: touches.published > 0 ? publishedVersion : null })
}
