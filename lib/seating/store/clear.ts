import { writeAudit } from "@/lib/core/audit/store"
import { forgetSteps } from "@/lib/core/undo-steps/store/record"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { movesBetween } from "../rules/moves"
import { keptSeats } from "../rules/shared-hall"
import { engineInput } from "../rules/situation"
import type { PlanInput } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import { keepWhole } from "./keep"
import { openPlan } from "./open"
import { auditMoves, planData } from "./write"

/**
 * Removes the seats of everybody who is not locked and does not sit in a shared hall. Refusals: no_such_event,
 * not_allowed, no_such_plan.
 */
export const clearPlan = (actor: Actor, fields: PlanInput): Promise<Outcome<{ unseated: number }, SeatingRefusal>> =>
  inTransaction<Outcome<{ unseated: number }, SeatingRefusal>>(async (tx) => {
    const opened = await openPlan(tx, actor, fields)
    if (!opened.ok) return opened
    const { plan, situation, hall, event } = opened.value
    const input = engineInput(situation, hall.geometry, event.settings, plan.settings)
    const stays = new Set(keptSeats(plan, input).map((seat) => seat.participationId))
    const kept = plan.seats.filter((seat) => stays.has(seat.participationId))
    await tx.seatAssignment.deleteMany({ where: { planId: plan.id, participationId: { notIn: [...stays] } } })
    const data = planData(plan, plan.settings, { holds: [], reserves: [] })
    await tx.seatingPlan.update({ where: { id: plan.id }, data })
    const moves = movesBetween(plan.seats, kept)
    await auditMoves(tx, actor, opened.value, "seating.clear", moves)
    await keepWhole(tx, actor, opened.value, "seating.clear", moves, data)
    return accept({ unseated: plan.seats.length - kept.length })
  })

/** Deletes the seating plan of a meeting. The page shows beforehand how many people have a seat. */
export const deletePlan = (actor: Actor, input: PlanInput): Promise<Outcome<null, SeatingRefusal>> =>
  inTransaction<Outcome<null, SeatingRefusal>>(async (tx) => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const { plan, subject, event, hall } = opened.value
    await tx.seatingPlan.delete({ where: { id: plan.id } })
    await forgetSteps(tx, event.id, plan.id)
    const seats = plan.seats.map(({ participationId, seatId }) => [participationId, seatId])
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "seating.delete",
      subject,
      before: { hall: hall.name, seats },
    })
    return accept(null)
  })
