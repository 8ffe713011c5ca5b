import { Recent } from "@/lib/kernel/recent"
import type { Tx } from "@/lib/platform/db"
import type { PlanSnapshot } from "../schema"
import { planFormat } from "../schema/plan"

/** What a query selects of a version to get its plan from `storedPlan`. */
export const PLAN_KEY = { id: true, snapshotStamp: true } as const
type PlanKey = { readonly id: string; readonly snapshotStamp: string }

/** A plan of 3,000 people takes about 5 MB. */
const plans = new Recent<PlanSnapshot>(4)

/** Keeps a plan that has just been read or written. */
export const rememberPlan = ({ id, snapshotStamp }: PlanKey, plan: PlanSnapshot): PlanSnapshot =>
  plans.set(`${id} ${snapshotStamp}`, plan)

/**
 * The frozen plan of a version, read once per process (docs/design/publishing.md). It is shared: do not change it. Callers check
 * permissions. Throws UnreadableRecord.
 */
export async function storedPlan(tx: Tx, { id, snapshotStamp }: PlanKey): Promise<PlanSnapshot> {
  const known = plans.get(`${id} ${snapshotStamp}`)
  if (known) return known
  const row = await tx.planVersion.findUniqueOrThrow({ where: { id }, select: { ...PLAN_KEY, snapshot: true } })
  return rememberPlan(row, planFormat.open(row.snapshot))
}
