import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { isUniqueViolation } from "@/lib/platform/db-errors"
import { attendingOf } from "../rules/attending"
import { decideMoves } from "../rules/moves"
import { awayAfter, sharedMoves } from "../rules/shared-hall"
import type { MovesInput, StepDone } from "../schema"
import type { MoveRefusal, SeatingRefusal } from "../schema/refusals"
import { keepSeats } from "./keep"
import { type OpenPlan, openPlan } from "./open"
import { auditMoves, planData } from "./write"
import { writeSeats } from "./write-seats"

/**
 * Moves people between seats, all or none: an assignment, a swap (two moves), a whole delegation, an undo. Other parts
 * of the plan may have changed in the meantime. Refusals: see MoveRefusal; `seat_taken` names the person who sits there
 * and the user who put them there.
 */
export async function applyMoves(
  actor: Actor,
  input: MovesInput,
): Promise<Outcome<StepDone & { moved: number }, SeatingRefusal>> {
  try {
    return await inTransaction((tx) => moveSeats(tx, actor, input))
  } catch (error) {
    // The event's lock already separates writers. This catches anything that writes without it.
    if (isUniqueViolation(error)) return refuse({ code: "seated_elsewhere_meanwhile", name: "" })
    throw error
  }
}

/** applyMoves as part of a larger change, in the caller's transaction. */
export async function moveSeats(
  tx: Tx,
  actor: Actor,
  input: MovesInput,
  action = "seating.move",
): Promise<Outcome<StepDone & { moved: number }, SeatingRefusal>> {
  const opened = await openPlan(tx, actor, input, input.moves)
  if (!opened.ok) return opened
  const { plan, hall, situation } = opened.value
  const shared = sharedMoves(plan, hall.geometry, input.moves)
  if (shared) return refuse(shared)
  const decision = decideMoves(
    {
      seats: plan.seats,
      seatOf: new Map(hall.geometry.seats.map((seat) => [seat.id, seat])),
      nameOf: new Map(situation.participants.map((person) => [person.id, person.name])),
      attendIds: attendingOf(situation.attendIds),
    },
    input.moves,
  )
  if (!decision.ok) return refuse(await withUser(tx, opened.value, decision.refusal))
  const { leave, sit } = decision.value
  await tx.seatAssignment.deleteMany({ where: { planId: plan.id, participationId: { in: leave } } })
  await writeSeats(tx, plan.id, sit)
  const away = awayAfter(plan, hall.geometry, input.moves)
  if (away.length > 0 || plan.away.length > 0) {
    await tx.seatingPlan.update({ where: { id: plan.id }, data: planData({ ...plan, away }, plan.settings, plan) })
  }
  await auditMoves(tx, actor, opened.value, action, input.moves)
  const made = await keepSeats(tx, actor, opened.value, { kind: "move", moves: input.moves }, action)
  return accept({ moved: input.moves.length, revision: plan.revision + 1, made })
}

/** Finds out from the audit log who put the other person there. */
async function withUser(tx: Tx, opened: OpenPlan, refusal: MoveRefusal): Promise<MoveRefusal> {
  if (refusal.code !== "seat_taken") return refusal
  const entries = await tx.auditEntry.findMany({
    where: { subjectKind: opened.subject.kind, subjectId: opened.subject.id },
    orderBy: { id: "desc" },
    take: 50,
    select: { actorName: true, after: true },
  })
  const entry = entries.find(({ after }) => JSON.stringify(after ?? null).includes(JSON.stringify(refusal.by)))
  return entry ? { ...refusal, user: entry.actorName, known: "yes" } : refusal
}
