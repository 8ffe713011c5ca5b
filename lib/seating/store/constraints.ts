import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { constraintsDigest } from "../queries/constraints-digest"
import type { Constraint, ConstraintsInput } from "../schema/constraint"
import type { SeatingRefusal } from "../schema/refusals"
import { openPlan } from "./open"

/**
 * 要求: saves the complete list of a plan's requirements. Seats do not change. Refusals: no_such_event, not_allowed,
 * event_archived, no_such_plan, constraints_changed_meanwhile (somebody else has changed the list).
 */
export const setConstraints = (
  actor: Actor,
  input: ConstraintsInput,
): Promise<Outcome<{ constraints: number }, SeatingRefusal>> =>
  inTransaction<Outcome<{ constraints: number }, SeatingRefusal>>(async (tx) => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const { plan, subject, event } = opened.value
    if (constraintsDigest(plan.constraints) !== input.seen) return refuse({ code: "constraints_changed_meanwhile" })
    await tx.seatingPlan.update({ where: { id: plan.id }, data: { constraints: input.constraints } })
    const changed = changedBetween(plan.constraints, input.constraints)
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "seating.constraints",
      subject,
      before: { constraints: changed.map(({ before }) => before) },
      after: { constraints: changed.map(({ after }) => after), count: input.constraints.length },
    })
    return accept({ constraints: input.constraints.length })
  })

/** The requirements that differ, old and new; null where there is none. */
function changedBetween(
  before: readonly Constraint[],
  after: readonly Constraint[],
): { before: Constraint | null; after: Constraint | null }[] {
  const old = new Map(before.map((constraint) => [constraint.id, constraint]))
  const now = new Map(after.map((constraint) => [constraint.id, constraint]))
  return [...new Set([...old.keys(), ...now.keys()])]
    .map((id) => ({ before: old.get(id) ?? null, after: now.get(id) ?? null }))
    .filter((pair) => JSON.stringify(pair.before) !== JSON.stringify(pair.after))
}
