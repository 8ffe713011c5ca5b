import { eventFor } from "@/lib/core/events/queries/access"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"

/** The revision of a plan, the newest change to it, and what others changed since the given cursor. */
export type PlanRevision = {
  revision: number
  /** Pass it back as `since` to receive only newer changes. */
  cursor: string
  others: { name: string; changes: number }[]
}

const NEWEST = 50

/**
 * For editors that poll every second or two: two small reads by index. `since`: the cursor of the page or of the
 * previous answer. Null when the plan does not exist or the actor may not see it.
 */
export async function planRevisionFor(
  actor: Actor,
  eventId: string,
  planId: string,
  since: bigint,
): Promise<PlanRevision | null> {
  if (!(await eventFor(actor, eventId))) return null
  const plan = await db().seatingPlan.findFirst({ where: { id: planId, eventId }, select: { revision: true } })
  if (!plan) return null
  const records = await db().auditEntry.findMany({
    where: { subjectKind: "seatingPlan", subjectId: planId, id: { gt: since } },
    orderBy: { id: "desc" },
    take: NEWEST,
    select: { id: true, actorId: true, actorName: true, after: true },
  })
  const others = new Map<string, { name: string; changes: number }>()
  for (const record of records) {
    if (record.actorId === actorId(actor)) continue
    const changes = changesOf(record.after)
    const known = others.get(record.actorId)
    if (known) known.changes += changes
    else others.set(record.actorId, { name: record.actorName, changes })
  }
  return {
    revision: plan.revision,
    cursor: String(records[0]?.id ?? since),
    others: [...others.values()],
  }
}

/** The number of people moved by one audit entry. Any other entry counts as one change. */
function changesOf(after: unknown): number {
  const moved = typeof after === "object" && after !== null && "moved" in after ? after.moved : null
  return typeof moved === "number" && moved > 0 ? moved : 1
}

/** The newest audit entry of a meeting's plan, as a cursor. Read it before the plan, so that no change is missed. */
export async function planCursor(eventId: string, meetingId: string): Promise<string> {
  const plan = await db().seatingPlan.findFirst({ where: { eventId, meetingId }, select: { id: true } })
  if (!plan) return "0"
  const newest = await db().auditEntry.findFirst({
    where: { subjectKind: "seatingPlan", subjectId: plan.id },
    orderBy: { id: "desc" },
    select: { id: true },
  })
  return String(newest?.id ?? 0)
}
