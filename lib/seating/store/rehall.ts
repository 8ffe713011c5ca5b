import { forgetSteps } from "@/lib/core/undo-steps/store/record"
import { plainHall } from "@/lib/core/venues/queries/halls"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { movesBetween } from "../rules/moves"
import { layoutInOtherRoom, planInOtherHall } from "../rules/other-hall"
import type { PlanInput } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import { openPlan } from "./open"
import { auditMoves, planData } from "./write"
import { writeSeats } from "./write-seats"

/**
 * Moves a plan to the hall of the meeting's new room, with its own tables if it has any. People whose seat exists there keep it; the others lose theirs.
 * The plan no longer shares its hall, because only plans in one hall can. Refusals: no_such_event, not_allowed,
 * no_such_plan, meeting_without_hall.
 */
export const moveToHall = (actor: Actor, input: PlanInput): Promise<Outcome<MovedToHall, SeatingRefusal>> =>
  inTransaction((tx) => takeToHall(tx, actor, input))

export type MovedToHall = { kept: number; unseated: number }

/** moveToHall as part of a larger change, in the caller's transaction. */
export async function takeToHall(
  tx: Tx,
  actor: Actor,
  input: PlanInput,
): Promise<Outcome<MovedToHall, SeatingRefusal>> {
  const opened = await openPlan(tx, actor, input)
  if (!opened.ok) return opened
  const { plan, hall, situation, subject } = opened.value
  const target = situation.roomHallId === null ? null : await plainHall(situation.roomHallId, tx)
  if (!target) return refuse({ code: "meeting_without_hall", title: subject.title })
  const { layout, geometry } = layoutInOtherRoom(plan.layout, target.description)
  const moved = planInOtherHall(plan.seats, plan.holds, hall.geometry, geometry)
  const { reserved: _, ...unreserved } = plan.tables
  const tables = layout ? plan.tables : { ...unreserved, diets: [] }
  await tx.seatAssignment.deleteMany({ where: { planId: plan.id } })
  await writeSeats(tx, plan.id, moved.seats)
  await tx.seatingPlan.update({
    where: { id: plan.id },
    data: {
      hallId: target.id,
      layout: layout ?? Prisma.DbNull,
      hallFromId: null,
      ...planData({ closed: [], away: [], tables }, plan.settings, {
        holds: moved.holds,
        reserves: layout ? plan.reserves : [],
      }),
    },
  })
  await forgetSteps(tx, input.eventId, plan.id)
  await tx.seatingPlan.updateMany({ where: { hallFromId: plan.id }, data: { hallFromId: null } })
  const unlocked = plan.seats.map((seat) => ({ ...seat, locked: false }))
  await auditMoves(tx, actor, opened.value, "seating.rehall", movesBetween(unlocked, moved.seats), {
    hall: target.description.name,
    kept: moved.seats.length,
  })
  return accept({ kept: moved.seats.length, unseated: moved.lost.length })
}

/** Empties the plan of a meeting that has gone to a room without a hall, locked and shared seats included. */
export async function leaveHall(tx: Tx, actor: Actor, input: PlanInput): Promise<Outcome<null, SeatingRefusal>> {
  const opened = await openPlan(tx, actor, input)
  if (!opened.ok) return opened
  const { plan } = opened.value
  await tx.seatingPlan.updateMany({ where: { hallFromId: plan.id }, data: { hallFromId: null } })
  const data = { hallFromId: null, ...planData({ ...plan, away: [] }, plan.settings, { holds: [], reserves: [] }) }
  await tx.seatingPlan.update({ where: { id: plan.id }, data })
  await tx.seatAssignment.deleteMany({ where: { planId: plan.id } })
  await forgetSteps(tx, input.eventId, plan.id)
  const unlocked = plan.seats.map((seat) => ({ ...seat, locked: false }))
  await auditMoves(tx, actor, opened.value, "seating.clear", movesBetween(unlocked, []))
  return accept(null)
}
