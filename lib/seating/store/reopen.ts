import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import type { ReopenSeatsInput, StepDone } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import { openPlan } from "./open"
import { seatText } from "./seat-text"
import { auditMoves, planData } from "./write"

/**
 * 修好了: reopens seats that were closed for this meeting. Nobody moves, except in a shared hall, where people follow
 * the other plan. Seats that are not closed, or are out of use in the hall, are ignored; `opened` counts the rest.
 * Refusals: no_such_event, not_allowed, no_such_plan.
 */
export const reopenSeats = (actor: Actor, input: ReopenSeatsInput): Promise<Outcome<Reopened, SeatingRefusal>> =>
  inTransaction((tx) => openSeatsAgain(tx, actor, input))

type Reopened = StepDone & { opened: number }

/** reopenSeats as part of a larger change, in the caller's transaction. */
export async function openSeatsAgain(
  tx: Tx,
  actor: Actor,
  input: ReopenSeatsInput,
): Promise<Outcome<Reopened, SeatingRefusal>> {
  const opened = await openPlan(tx, actor, input)
  if (!opened.ok) return opened
  const { plan } = opened.value
  const wanted = new Set(input.seatIds)
  const opening = plan.closed.filter((seatId) => wanted.has(seatId))
  const closed = plan.closed.filter((seatId) => !wanted.has(seatId))
  await tx.seatingPlan.update({ where: { id: plan.id }, data: planData({ ...plan, closed }, plan.settings, plan) })
  const seats = opening.map((seatId) => seatText(opened.value, seatId))
  await auditMoves(tx, actor, opened.value, "seating.reopen", [], { opened: seats })
  return accept({ opened: opening.length, revision: plan.revision + 1, made: null })
}
