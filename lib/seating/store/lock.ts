import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import type { LockInput, StepDone } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import { keepSeats } from "./keep"
import { openPlan } from "./open"
import { seatText } from "./seat-text"

/**
 * 锁定: locked people keep their seats during automatic seating and cannot be moved by hand until unlocked (a
 * leader's express instruction). People without a seat are left out. Refusals: no_such_event, not_allowed,
 * no_such_plan.
 */
export const setLocked = (
  actor: Actor,
  input: LockInput,
): Promise<Outcome<StepDone & { changed: number }, SeatingRefusal>> =>
  inTransaction((tx) => lockSeats(tx, actor, input, input.locked ? "seating.lock" : "seating.unlock"))

/** setLocked as part of a larger change, in the caller's transaction. */
export async function lockSeats(
  tx: Tx,
  actor: Actor,
  input: LockInput,
  action: string,
): Promise<Outcome<StepDone & { changed: number }, SeatingRefusal>> {
  const opened = await openPlan(tx, actor, input)
  if (!opened.ok) return opened
  const { plan, situation, subject, event } = opened.value
  const wanted = new Set(input.participationIds)
  const changing = plan.seats.filter((seat) => wanted.has(seat.participationId) && seat.locked !== input.locked)
  await tx.seatAssignment.updateMany({
    where: { planId: plan.id, participationId: { in: changing.map((seat) => seat.participationId) } },
    data: { locked: input.locked },
  })
  const names = new Map(situation.participants.map((person) => [person.id, person.name]))
  await writeAudit(tx, actor, {
    eventId: event.id,
    action,
    subject,
    after: {
      seats: changing.map((seat) => [names.get(seat.participationId) ?? "", seatText(opened.value, seat.seatId)]),
    },
  })
  const { participationIds, locked } = input
  const made = await keepSeats(tx, actor, opened.value, { kind: "lock", participationIds, locked }, action)
  return accept({ changed: changing.length, revision: plan.revision + 1, made })
}
