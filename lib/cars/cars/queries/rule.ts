import { db, type Tx } from "@/lib/platform/db"
import { type CarRule, carSettings } from "../schema/fleet"

/** The office's rule for its cars; the defaults until one is saved. */
export async function carRuleOf(tx: Tx = db()): Promise<CarRule> {
  const row = await tx.carRule.findUnique({ where: { id: "office" } })
  return {
    ...carSettings.parse(row?.settings ?? {}),
    dispatcherId: row?.dispatcherId ?? null,
    approverId: row?.approverId ?? null,
    baseId: row?.baseId ?? null,
  }
}
