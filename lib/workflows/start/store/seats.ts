import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { seatingSituations } from "@/lib/seating/queries/situation"
import { arrange } from "@/lib/seating/store/arrange"
import { createAndArrangePlan } from "@/lib/seating/store/plan"
import { needsSeats } from "../rules/gaps"
import type { SeatsInput } from "../schema"

/**
 * Arranges the seats of every meeting that needs them and has none, or of the meeting `again`. Each meeting is a change of
 * its own, which can be undone. Returns how many were seated. Refusals: no_such_meeting, and those of createPlan.
 */
export async function seatMeetings(
  actor: Actor,
  { eventId, again }: SeatsInput,
): Promise<Outcome<{ meetings: number }>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "seating")) return refuse({ code: "not_allowed" })
  const wanted = (await seatingSituations(eventId))
    .filter((situation) => needsSeats(situation) || (situation.meeting.closed && situation.meeting.id === again))
    .filter(({ meeting, plan }) => (again === undefined ? !plan?.seats.length : meeting.id === again))
  if (again !== undefined && wanted.length === 0) return refuse({ code: "no_such_meeting" })
  for (const { meeting, plan } of wanted) {
    const arranged = plan
      ? await arrange(actor, { eventId, planId: plan.id, settings: plan.settings })
      : await createAndArrangePlan(actor, eventId, meeting.id)
    if (!arranged.ok) return arranged
  }
  return accept({ meetings: wanted.length })
}
