import { forgetSteps } from "@/lib/core/undo-steps/store/record"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { seatingSituations } from "@/lib/seating/queries/situation"
import { seatingSettings } from "@/lib/seating/schema"
import { adjustSeats, loadSettledPlan, type SettledPlan } from "@/lib/seating/store/adjust"
import { arrangeSeats } from "@/lib/seating/store/arrange"
import { writePlan } from "@/lib/seating/store/plan"
import { assignsSeats } from "../queries/meeting"
import { BY_RANK } from "../rules/seating-defaults"

/** `after`: the meeting whose way of seating a new plan keeps. `settled`: the plan before the change, if its seats were settled. */
type Seated = { eventId: string; meetingId: string; roomId: string; after?: string; settled?: SettledPlan | null }

export async function dropSeats(tx: Tx, eventId: string, meetingId: string): Promise<void> {
  const plan = await tx.seatingPlan.findUnique({ where: { meetingId }, select: { id: true } })
  if (!plan) return
  await tx.seatingPlan.delete({ where: { id: plan.id } })
  await forgetSteps(tx, eventId, plan.id)
}

/** Seats everybody by rank, in the room's own hall. Settled and locked seats stay, unless the room is another. Free seating stays free. */
export async function seatByRank(
  tx: Tx,
  actor: UserActor,
  { eventId, meetingId, roomId, after, settled }: Seated,
): Promise<Outcome<unknown>> {
  const meeting = await tx.meeting.findUniqueOrThrow({
    where: { id: meetingId },
    select: { id: true, freeSeating: true },
  })
  if (!(await assignsSeats(tx, meeting))) return accept(null)
  const own = await tx.seatingPlan.findUnique({ where: { meetingId }, include: { hall: { select: { roomId: true } } } })
  if (own?.hall.roomId === roomId && settled?.plan.id === own.id) return adjustSeats(tx, actor, eventId, settled)
  const model = own ?? (after ? await tx.seatingPlan.findUnique({ where: { meetingId: after } }) : null)
  const settings = { ...(model ? seatingSettings.parse(model.settings) : BY_RANK), hostsByRank: true }
  if (own?.hall.roomId === roomId) return arrangeSeats(tx, actor, { eventId, planId: own.id, settings })
  if (own) await dropSeats(tx, eventId, meetingId)
  const made = await writePlan(tx, actor, { eventId, meetingId })
  if (!made.ok) return made
  const { rostrum } = settings.rostrum === "byKind" ? made.value.settings : settings
  return arrangeSeats(tx, actor, { eventId, planId: made.value.planId, settings: { ...settings, rostrum } })
}

/** Frees the seats of people on leave, and seats their substitutes and whoever comes after all. Otherwise it writes nothing. */
export async function seatAfterLeave(
  tx: Tx,
  actor: UserActor,
  { eventId, meetingId }: Pick<Seated, "eventId" | "meetingId">,
): Promise<Outcome<unknown>> {
  const leaves = await tx.presence.findMany({
    where: { participation: { eventId }, decision: "APPROVED" },
    select: { participationId: true, substituteId: true },
  })
  const [situation] = leaves.length > 0 ? await seatingSituations(eventId, meetingId, tx) : []
  const roomId = situation?.meeting.roomId
  if (!situation?.plan?.seats.length || !roomId || situation.meeting.cancelled) return accept(null)
  const seatedIds = situation.plan.seats.map(({ participationId }) => participationId)
  const isWrong = (id: string | null): boolean =>
    id !== null && seatedIds.includes(id) !== situation.attendIds.includes(id)
  if (!leaves.some(({ participationId, substituteId }) => isWrong(participationId) || isWrong(substituteId)))
    return accept(null)
  const settled = await loadSettledPlan(tx, eventId, meetingId)
  // The order of the top table is compared with that of the people for whom the plan was made.
  return seatByRank(tx, actor, { eventId, meetingId, roomId, settled: settled && { ...settled, attendIds: seatedIds } })
}
