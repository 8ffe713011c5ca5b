import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { changeInput } from "../queries/change"
import { loadSettledMeetings } from "../queries/settled"
import { seatingSituations } from "../queries/situation"
import { keepSeatsInPlace } from "../rules/change/keep-seats"
import { movesBetween } from "../rules/moves"
import type { SeatingRefusal } from "../schema/refusals"
import { keepWhole } from "./keep"
import { openPlan } from "./open"
import { auditMoves, planData } from "./write"
import { writeSeats } from "./write-seats"

export type SettledPlan = Parameters<typeof changeInput>[0]

/** The plan of a meeting before its people are changed. Null unless its seats are settled. */
export async function loadSettledPlan(tx: Tx, eventId: string, meetingId: string): Promise<SettledPlan | null> {
  if (!(await loadSettledMeetings(eventId, tx)).has(meetingId)) return null
  const [situation] = await seatingSituations(eventId, meetingId, tx)
  if (!situation?.hall || !situation.plan || situation.plan.seats.length === 0) return null
  return { ...situation, hall: situation.hall, plan: situation.plan }
}

/** Makes a settled plan fit the people who now come, with as few moves as possible. Refusals: those of openPlan. */
export async function adjustSeats(
  tx: Tx,
  actor: Actor,
  eventId: string,
  before: SettledPlan,
): Promise<Outcome<null, SeatingRefusal>> {
  const opened = await openPlan(tx, actor, { eventId, planId: before.plan.id })
  if (!opened.ok) return opened
  const { situation, hall, plan, event } = opened.value
  const after = changeInput({ ...situation, hall, plan }, event.settings)
  const kept = keepSeatsInPlace(changeInput(before, event.settings), after)
  // Whoever no longer comes loses a locked seat too.
  const unlocked = plan.seats.map((seat) => ({ ...seat, locked: false }))
  const moves = movesBetween(unlocked, kept.seats)
  const ids = moves.map(({ participationId }) => participationId)
  await tx.seatAssignment.deleteMany({ where: { planId: plan.id, participationId: { in: ids } } })
  await writeSeats(
    tx,
    plan.id,
    kept.seats.filter(({ participationId }) => ids.includes(participationId)),
  )
  const data = planData(plan, plan.settings, kept)
  await tx.seatingPlan.update({ where: { id: plan.id }, data })
  await auditMoves(tx, actor, opened.value, "seating.move", moves)
  await keepWhole(tx, actor, opened.value, "seating.move", moves, data)
  return accept(null)
}
