import { eventFor } from "@/lib/core/events/queries/access"
import { participantsOf } from "@/lib/core/people/queries/participants"
import { setTableNames } from "@/lib/core/people/store/ranks"
import type { HallGeometry } from "@/lib/core/venues/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { relistedTables, renamesTables } from "../rules/tables/relisted"
import type { PlanInput } from "../schema"

/**
 * Keeps the guest list true when an occupied table gets another number or name, so that its guests are not sent to whichever table
 * has the old one. For somebody who may not edit people the list stays, and the checks report the difference.
 */
export async function followTables(
  tx: Tx,
  actor: Actor,
  { eventId, planId }: PlanInput,
  before: HallGeometry,
  after: HallGeometry,
): Promise<void> {
  const access = renamesTables(before, after) ? await eventFor(actor, eventId, tx) : null
  if (!access) return
  const seats = await tx.seatAssignment.findMany({ where: { planId }, select: { seatId: true, participationId: true } })
  const names = relistedTables(before, after, await participantsOf(eventId, tx), seats)
  if (names.size > 0) await setTableNames(tx, actor, access, names)
}
