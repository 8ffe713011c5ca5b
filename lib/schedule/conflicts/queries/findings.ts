import { mayEditArea, mayRunEvent, maySeeJoinDetails } from "@/lib/core/events/policy"
import { eventFor } from "@/lib/core/events/queries/access"
import type { EventHead } from "@/lib/core/events/schema"
import { hideJoinDetails } from "@/lib/core/meetings/rules/remote"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { perRequest } from "@/lib/platform/per-request"
import { conflictsOf } from "../checks"
import type { ConflictPlan, Finding } from "../schema"
import { conflictPlanOf } from "./plan"
import { type WaivedBy, waiversInForce } from "./waivers"

type JudgedFinding = { finding: Finding; waived: WaivedBy | null }
export type FindingsOfEvent = {
  event: EventHead
  plan: ConflictPlan
  findings: JudgedFinding[]
  /** The number of findings that are not waived. */
  open: number
  mayEdit: boolean
  mayWaive: boolean
}

type Judged = { plan: ConflictPlan; findings: JudgedFinding[] }
const judgedOnce = perRequest(() => new Map<string, Promise<Judged>>())

/**
 * The conflicts of a plan by time, with their waivers. Callers check permissions. Outside a transaction the result is
 * cached for the request, because the layout and the page both need it.
 */
export function judgedFindings(event: EventHead, tx?: Tx): Promise<Judged> {
  if (tx) return judge(event, tx)
  const known = judgedOnce()
  const key = `${event.id} ${event.draftRevision}`
  const judged = known.get(key) ?? judge(event, db())
  known.set(key, judged)
  return judged
}

async function judge(event: EventHead, tx: Tx): Promise<Judged> {
  const [plan, waivers] = await Promise.all([conflictPlanOf(event, tx), waiversInForce(event.id, tx)])
  return {
    plan,
    findings: conflictsOf(plan).findings.map((finding) => ({ finding, waived: waivers.get(finding.key) ?? null })),
  }
}

/** All conflicts of the event by time, with waivers. Null when the actor may not see the event. */
export async function findingsFor(actor: Actor, eventId: string, tx?: Tx): Promise<FindingsOfEvent | null> {
  const access = await eventFor(actor, eventId, tx)
  if (!access) return null
  const { plan, findings } = await judgedFindings(access.event, tx)
  return {
    event: access.event,
    // A spreadsheet's further columns may hold a passcode under any heading.
    plan: maySeeJoinDetails(actor, access.membership)
      ? plan
      : { ...plan, meetings: plan.meetings.map(({ keptColumns: _, ...meeting }) => hideJoinDetails(meeting)) },
    findings,
    open: findings.filter((finding) => finding.waived === null).length,
    mayEdit: mayEditArea(actor, access.membership, "meetings"),
    mayWaive: mayRunEvent(actor, access.membership),
  }
}
