import type { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { rememberPlan } from "@/lib/session/itineraries/queries/stored-plan"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { planFormat } from "@/lib/session/itineraries/schema/plan"

/** Freezes a plan as a new version, and returns its id. */
export async function writeVersion(
  tx: Tx,
  head: Omit<Prisma.PlanVersionUncheckedCreateInput, "snapshot">,
  plan: PlanSnapshot,
): Promise<string> {
  const frozen = planFormat.freeze(plan)
  const { id } = await tx.planVersion.create({ data: { ...head, snapshot: {} }, select: { id: true } })
  // As text: the client would check each of its 100,000 values once more.
  const [written] = await tx.$queryRaw<{ id: string; snapshotStamp: string }[]>`
    UPDATE "PlanVersion" SET snapshot = ${JSON.stringify(frozen)}::jsonb WHERE id = ${id} RETURNING id, "snapshotStamp"`
  if (written) rememberPlan(written, frozen)
  return id
}
