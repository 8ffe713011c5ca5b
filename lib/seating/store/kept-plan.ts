import { z } from "zod"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { movesBetween } from "../rules/moves"
import { seatReason } from "../schema"
import type { KeptPlan } from "../schema/kept-plan"
import type { SeatingRefusal } from "../schema/refusals"
import { openPlan } from "./open"
import { auditMoves } from "./write"

const json = z.json()

/** A plan as it is now, all but its later revision. Null when there is no such plan. */
export async function keepPlan(tx: Tx, planId: string): Promise<Omit<KeptPlan, "revision"> | null> {
  const row = await tx.seatingPlan.findUnique({
    where: { id: planId },
    select: {
      hallId: true,
      layout: true,
      hallFromId: true,
      settings: true,
      followers: { select: { id: true } },
      assignments: { select: { seatId: true, participationId: true, locked: true, reason: true } },
    },
  })
  if (!row) return null
  const { hallId, hallFromId, followers } = row
  const seats = row.assignments.map(({ reason, ...seat }) => ({ ...seat, reason: json.parse(reason) }))
  const followerIds = followers.map(({ id }) => id)
  const layout = row.layout === null ? {} : { layout: json.parse(row.layout) }
  return { planId, hallId, ...layout, hallFromId, followerIds, settings: json.parse(row.settings), seats }
}

/**
 * Puts a plan back into its old hall with everybody on their old seats. People who have left the event meanwhile are left
 * out. Refuses `plan_changed_meanwhile` when the plan has been changed since, so that nobody's later work is lost.
 */
export async function putPlanBack(
  tx: Tx,
  actor: Actor,
  eventId: string,
  kept: KeptPlan,
): Promise<Outcome<null, SeatingRefusal>> {
  const opened = await openPlan(tx, actor, { eventId, planId: kept.planId })
  if (!opened.ok) return opened
  const { plan, situation } = opened.value
  if (plan.revision !== kept.revision) return refuse({ code: "plan_changed_meanwhile", count: plan.seats.length })
  const known = new Set(situation.participants.map(({ id }) => id))
  const seats = kept.seats.filter(({ participationId }) => known.has(participationId))
  await tx.seatAssignment.deleteMany({ where: { planId: plan.id } })
  await tx.seatAssignment.createMany({
    data: seats.map(({ reason, ...seat }) => ({ ...seat, planId: plan.id, reason: reason ?? Prisma.DbNull })),
  })
  const { hallId, hallFromId, followerIds } = kept
  const settings = kept.settings ?? {}
  await tx.seatingPlan.update({
    where: { id: plan.id },
    data: { hallId, hallFromId, settings, layout: kept.layout ?? Prisma.DbNull },
  })
  await tx.seatingPlan.updateMany({ where: { id: { in: followerIds }, eventId }, data: { hallFromId: plan.id } })
  const before = seats.map(({ reason, ...seat }) => ({ ...seat, reason: seatReason.safeParse(reason).data ?? null }))
  await auditMoves(tx, actor, opened.value, "seating.rehall", movesBetween(plan.seats, before))
  return accept(null)
}
