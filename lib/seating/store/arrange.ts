import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { movesBetween } from "../rules/moves"
import { seatHall } from "../rules/seat-hall"
import { arrangedSeats } from "../rules/shared-hall"
import { engineInput } from "../rules/situation"
import type { ArrangeInput } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import { keepWhole } from "./keep"
import { openPlan } from "./open"
import { auditMoves, planData } from "./write"
import { writeSeats } from "./write-seats"

/**
 * 自动排座: assigns seats to everybody who is not locked, and stores the settings. Refusals: no_such_event,
 * not_allowed, no_such_plan.
 */
export const arrange = (actor: Actor, input: ArrangeInput): Promise<Outcome<Arranged, SeatingRefusal>> =>
  inTransaction((tx) => arrangeSeats(tx, actor, input))

export type Arranged = { seated: number; unseated: number }

/** arrange as part of a larger change, in the caller's transaction. */
export async function arrangeSeats(
  tx: Tx,
  actor: Actor,
  fields: ArrangeInput,
): Promise<Outcome<Arranged, SeatingRefusal>> {
  const opened = await openPlan(tx, actor, fields)
  if (!opened.ok) return opened
  const { situation, hall, plan, event } = opened.value
  const input = engineInput(situation, hall.geometry, event.settings, fields.settings)
  const result = seatHall(input)
  const { kept, placed, all } = arrangedSeats(plan, input, result)
  await tx.seatAssignment.deleteMany({
    where: { planId: plan.id, participationId: { notIn: kept.map((seat) => seat.participationId) } },
  })
  await writeSeats(tx, plan.id, placed)
  const data = planData(plan, fields.settings, result)
  await tx.seatingPlan.update({ where: { id: plan.id }, data })
  const moves = movesBetween(plan.seats, all)
  await auditMoves(tx, actor, opened.value, "seating.arrange", moves, { settings: fields.settings })
  await keepWhole(tx, actor, opened.value, "seating.arrange", moves, data)
  return accept({ seated: all.length, unseated: result.unseated.length })
}
