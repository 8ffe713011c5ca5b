import type { z } from "zod"
import { recordReturn } from "@/lib/core/leave/store/periods"
import type { returnInput } from "@/lib/core/presence/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { askNothing } from "@/lib/platform/editing"
import { loadCovers } from "../queries/covers"
import { canBeLeft } from "../rules/covers"

/** 销假 by the office, after its preview. The roles of the covers `keptIds` stay with their stand-ins for good, and `editPlan` gives the others back. */
export const returnToWork = (
  actor: Actor,
  { keptIds, ...leave }: z.output<typeof returnInput>,
  now: Date,
): Promise<Outcome<unknown>> =>
  recordReturn(actor, leave, now, async (tx, holderId) => {
    askNothing(tx)
    const kept = (await loadCovers(tx, { id: { in: keptIds }, holderId })).filter(canBeLeft)
    await tx.cover.deleteMany({ where: { id: { in: kept.map(({ id }) => id) } } })
  })
