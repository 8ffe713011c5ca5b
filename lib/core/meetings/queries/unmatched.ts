import { mayEditArea } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import { eventTraits } from "@/lib/core/events/rules/assembly"
import type { Actor } from "@/lib/kernel/actor"
import { resolveScope } from "../rules/resolve"
import type { MeetingPlan } from "../schema"
import { readPlan } from "./known-plan"

/** The sessions of an ordinary event whose participants, or a part of them, name nobody on the list. Empty unless the actor may edit them. */
export async function listUnmatchedSessions(actor: Actor, eventId: string): Promise<MeetingPlan[]> {
  const access = await eventFor(actor, eventId)
  if (!access || !eventTraits(access.event).hasOpenSessions || !mayEditArea(actor, access.membership, "meetings"))
    return []
  const plan = await readPlan(access.event)
  const { participants } = await plan.roster()
  const namesNobody = ({ scopes }: MeetingPlan): boolean =>
    scopes.some(({ role, kind }) => role === "ATTEND" && kind === "TEXT") ||
    (scopes.every(({ optionId }) => !optionId) && resolveScope(scopes, participants, ["ATTEND"]).size === 0)
  return plan.meetings
    .filter(({ from, cancelled, closed, scopeText }) => from !== null && !cancelled && !closed && scopeText !== "")
    .filter((meeting) => participants.length > 0 && namesNobody(meeting))
}
