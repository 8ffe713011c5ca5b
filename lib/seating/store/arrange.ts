import { maySeePersonalData } from "@/lib/core/events/policy"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { movesBetween } from "../rules/moves"
import { seatAnew } from "../rules/seat-rest"
import { engineInput, withoutDiets } from "../rules/situation"
import type { ArrangeInput, SeatingSettings, StepDone } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import { keepWhole } from "./keep"
import { type OpenPlan, openPlan } from "./open"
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
  const { seated, unseated } = await writeArrangement(tx, actor, opened.value, fields.settings, seatAnew)
  return accept({ seated, unseated })
}

/** Seats an opened plan with `seat`, and stores seats and settings as one undo step. */
export async function writeArrangement(
  tx: Tx,
  actor: Actor,
  opened: OpenPlan,
  settings: SeatingSettings,
  seat: typeof seatAnew,
): Promise<StepDone & Arranged> {
  const { situation, hall, plan, event, membership } = opened
  const known = maySeePersonalData(actor, membership) ? situation : withoutDiets(situation)
  const result = seat(plan, engineInput(known, hall.geometry, event.settings, settings))
  const { kept, placed, unseated } = result
  await tx.seatAssignment.deleteMany({
    where: { planId: plan.id, participationId: { notIn: kept.map(({ participationId }) => participationId) } },
  })
  await writeSeats(tx, plan.id, placed)
  const data = planData(plan, settings, result)
  await tx.seatingPlan.update({ where: { id: plan.id }, data })
  const moves = movesBetween(plan.seats, [...kept, ...placed])
  await auditMoves(tx, actor, opened, "seating.arrange", moves, { settings })
  const made = await keepWhole(tx, actor, opened, "seating.arrange", moves, data)
  return { revision: plan.revision + 1, made, seated: kept.length + placed.length, unseated }
}
