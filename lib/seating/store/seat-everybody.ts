import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { unseatedMeetings } from "../queries/unseated"
import type { SeatingRefusal } from "../schema/refusals"
import { createAndArrangePlan } from "./plan"

/**
 * Seats every meeting that everybody attends and that has no plan. Each is a change of its own, which can be undone. Returns how many
 * were seated. Refusals: those of createPlan.
 */
export async function seatEverybody(
  actor: Actor,
  { eventId }: { eventId: string },
): Promise<Outcome<{ meetings: number }, SeatingRefusal>> {
  const access = await eventFor(actor, eventId)
  if (!access) return refuse({ code: "no_such_event" })
  if (!mayEditArea(actor, access.membership, "seating")) return refuse({ code: "not_allowed" })
  const wanted = (await unseatedMeetings(eventId)).filter(({ isForEverybody }) => isForEverybody)
  for (const { meeting } of wanted) {
    const arranged = await createAndArrangePlan(actor, eventId, meeting.id)
    if (!arranged.ok) return arranged
  }
  return accept({ meetings: wanted.length })
}
