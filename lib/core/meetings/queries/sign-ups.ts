import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import type { Actor } from "@/lib/kernel/actor"
import { type SignUpChanges, signUpChanges } from "../rules/attendees"
import { readPlan } from "./known-plan"

/** Where the sessions differ from the sign-ups. Null when the event has none, or the actor may not edit its sessions. */
export async function signUpChangesFor(actor: Actor, eventId: string): Promise<SignUpChanges | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !eventTraits(access.event).hasOpenSessions || !mayEditArea(actor, access.membership, "meetings"))
    return null
  const plan = await readPlan(access.event)
  return signUpChanges(plan.meetings, await plan.roster())
}
