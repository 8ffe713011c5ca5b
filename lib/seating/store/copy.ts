import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { isSame } from "@/lib/kernel/same"
import { inTransaction } from "@/lib/platform/db"
import { withClosed } from "../rules/closed-seats"
import { copiedSeats } from "../rules/copy"
import { movesBetween } from "../rules/moves"
import { seatsKept, seatsLost } from "../rules/new-layout"
import type { CopyPlanInput } from "../schema"
import type { SeatingRefusal } from "../schema/refusals"
import { keepWhole } from "./keep"
import { openPlan, openSourcePlan } from "./open"
import { auditMoves, planData } from "./write"
import { writeLayout } from "./write-layout"
import { writeSeats } from "./write-seats"

/**
 * Copies the layout and the seats of another meeting's plan in the same hall, for people who take part in both. Locked people of this
 * plan keep their seats. Seats that are taken by them, and people who do not take part, are counted in `skipped`.
 * Refusals: no_such_event, not_allowed, no_such_plan, plan_of_other_hall.
 */
export const copyPlan = (
  actor: Actor,
  input: CopyPlanInput,
): Promise<Outcome<{ copied: number; skipped: number }, SeatingRefusal>> =>
  inTransaction<Outcome<{ copied: number; skipped: number }, SeatingRefusal>>(async (tx) => {
    const opened = await openPlan(tx, actor, input)
    if (!opened.ok) return opened
    const source = await openSourcePlan(tx, actor, { eventId: input.eventId, planId: input.fromPlanId })
    if (!source.ok) return source
    const { plan, hall, situation } = opened.value
    if (source.value.plan.hallId !== plan.hallId) {
      return refuse({ code: "plan_of_other_hall", title: source.value.subject.title })
    }
    const { layout } = source.value.plan
    const isRedrawn = !isSame(layout, plan.layout)
    if (isRedrawn && plan.hallFrom) return refuse({ code: "hall_shared", title: plan.hallFrom.title })
    const geometry = isRedrawn ? withClosed(hallGeometry(source.value.hall.description), plan.closed) : hall.geometry
    const stuck = seatsLost(plan.seats, seatsKept(hall.geometry, geometry)).find(({ locked }) => locked)
    const person = situation.participants.find(({ id }) => id === stuck?.participationId)
    if (person) return refuse({ code: "person_locked", name: person.name })
    if (isRedrawn) await writeLayout(tx, plan, layout)
    const { kept, copied } = copiedSeats(plan.seats, source.value.plan.seats, situation.attendIds, geometry)
    await tx.seatAssignment.deleteMany({ where: { planId: plan.id, locked: false } })
    await writeSeats(tx, plan.id, copied)
    const ids = new Set(copied.map((seat) => seat.participationId))
    const holds = source.value.plan.holds.filter((hold) => ids.has(hold.forParticipationId))
    const { settings, reserves, tables } = source.value.plan
    const data = planData({ ...plan, tables }, settings, { holds, reserves })
    await tx.seatingPlan.update({ where: { id: plan.id }, data })
    const moves = movesBetween(plan.seats, [...kept, ...copied])
    await auditMoves(tx, actor, opened.value, "seating.copy", moves, { copiedFrom: source.value.subject.title })
    await keepWhole(tx, actor, opened.value, "seating.copy", moves, { ...data, layout })
    return accept({ copied: copied.length, skipped: source.value.plan.seats.length - copied.length })
  })
