import { Recent } from "@/lib/kernel/recent"
import type { Tx } from "@/lib/platform/db"
import { withAnswers } from "../rules/live-lists"
import type { PlanSnapshot } from "../schema"
import { planFormat } from "../schema/plan"
import { loadLiveAnswers } from "./live-answers"

/** What a query selects of a version to get its plan from `storedPlan`. */
export const PLAN_KEY = { id: true, snapshotStamp: true } as const
export type PlanKey = { readonly id: string; readonly snapshotStamp: string }

/** How many rows of plans are kept. A row takes about 500 bytes. */
const KEPT_ROWS = 60_000

/** Four plans are always kept, however large. */
function countRows({ people, meetings, seating, halls }: PlanSnapshot): number {
  const lists = [...meetings.map(({ attend }) => 10 + attend.length / 10), ...seating.map(({ seats }) => seats.length)]
  const rows = lists.reduce((sum, length) => sum + length, 1 + people.length + 50 * halls.length)
  return Math.ceil(Math.min(rows, KEPT_ROWS / 4))
}

const plans = new Recent<PlanSnapshot>(KEPT_ROWS, countRows)

/** Keeps a plan that has just been read or written. */
export const rememberPlan = ({ id, snapshotStamp }: PlanKey, plan: PlanSnapshot): PlanSnapshot =>
  plans.set(`${id} ${snapshotStamp}`, plan)

/**
 * The frozen plan of a version, read once per process (docs/design/publishing.md). It is shared: do not change it. Callers check
 * permissions. Throws UnreadableRecord.
 */
export async function planAsPublished(tx: Tx, key: PlanKey): Promise<PlanSnapshot> {
  const [found] = await plansAsPublished(tx, [key])
  if (!found) throw new Error(`There is no version ${key.id}.`)
  return found[1]
}

/** The same for several versions, each with its plan. Those that are not cached are read together. */
export async function plansAsPublished<Key extends PlanKey>(
  tx: Tx,
  keys: readonly Key[],
): Promise<[Key, PlanSnapshot][]> {
  const found = new Map(keys.map(({ id, snapshotStamp }) => [id, plans.get(`${id} ${snapshotStamp}`)]))
  const where = { id: { in: keys.map(({ id }) => id).filter((id) => !found.get(id)) } }
  const rows =
    where.id.in.length > 0 ? await tx.planVersion.findMany({ where, select: { ...PLAN_KEY, snapshot: true } }) : []
  for (const row of rows) found.set(row.id, rememberPlan(row, planFormat.open(row.snapshot)))
  return keys.flatMap((key): [Key, PlanSnapshot][] => {
    const plan = found.get(key.id)
    return plan ? [[key, plan]] : []
  })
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
