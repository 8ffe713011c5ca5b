import { Recent } from "@/lib/kernel/recent"
import type { Tx } from "@/lib/platform/db"
import { withAnswers } from "../rules/live-lists"
import type { PlanSnapshot } from "../schema"
import { planFormat } from "../schema/plan"
import { loadLiveAnswers } from "./live-answers"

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
export async function planAsPublished(tx: Tx, { id, snapshotStamp }: PlanKey): Promise<PlanSnapshot> {
  const known = plans.get(`${id} ${snapshotStamp}`)
  if (known) return known
  const row = await tx.planVersion.findUniqueOrThrow({ where: { id }, select: { ...PLAN_KEY, snapshot: true } })
  return rememberPlan(row, planFormat.open(row.snapshot))
}

const joined = new WeakMap<PlanSnapshot, { readonly answers: string; readonly plan: PlanSnapshot }>()

/** `planAsPublished` with today's choices and days, which need no publication. */
export async function storedPlan(tx: Tx, key: PlanKey): Promise<PlanSnapshot> {
  const published = await planAsPublished(tx, key)
  if (!published.meetings.some(({ live }) => live)) return published
  const answers = await loadLiveAnswers(tx, published.event.id)
  const known = joined.get(published)
  if (known?.answers === answers) return known.plan
  const plan = withAnswers(published, JSON.parse(answers))
  joined.set(published, { answers, plan })
  return plan
}
