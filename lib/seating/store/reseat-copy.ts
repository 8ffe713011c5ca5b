import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { seatingSituations } from "../queries/situation"
import { besideHoles } from "../rules/holes"
import type { SeatingSituation } from "../rules/situation"
import type { SeatingRefusal } from "../schema/refusals"
import { arrangeSeats } from "./arrange"
import { planData } from "./write"

/** Whether a plan still shows who dropped out last time: one of them has no seat, a seat is closed, or a delegation has a gap. */
function hasGaps({ plan, hall, attendIds, participants }: SeatingSituation, absentIds: ReadonlySet<string>): boolean {
  if (!plan || !hall || plan.seats.length === 0) return false
  if (plan.closed.length > 0) return true
  const seated = new Set(plan.seats.map(({ participationId }) => participationId))
  if (attendIds.some((id) => absentIds.has(id) && !seated.has(id))) return true
  return !plan.hallFrom && besideHoles(hall.geometry, plan, participants).length > 0
}

const rotates = ({ plan }: SeatingSituation): boolean =>
  plan !== null && plan.seats.length > 0 && (plan.settings.delegationOrder === "rotated" || plan.settings.rotateMembers)

/**
 * Arranges the plans of next year's copy anew that rotate, or have gaps from last time, when `absentIds` were away. Closed seats are opened. Locked seats stay, and so
 * do all other plans. Returns the titles of their meetings.
 */
export async function afterCopy(
  tx: Tx,
  actor: Actor,
  eventId: string,
  absentIds: ReadonlySet<string>,
): Promise<Outcome<string[], SeatingRefusal>> {
  const outdated = (await seatingSituations(eventId, null, tx)).filter(
    (situation) => rotates(situation) || hasGaps(situation, absentIds),
  )
  // A plan that shares a hall comes after the plan that it follows.
  outdated.sort((a, b) => Number(Boolean(a.plan?.hallFrom)) - Number(Boolean(b.plan?.hallFrom)))
  for (const plan of outdated.flatMap((situation) => situation.plan ?? [])) {
    await tx.seatingPlan.update({
      where: { id: plan.id },
      data: planData({ ...plan, closed: [] }, plan.settings, plan),
    })
    const arranged = await arrangeSeats(tx, actor, { eventId, planId: plan.id, settings: plan.settings })
    if (!arranged.ok) return arranged
  }
  return accept(outdated.map(({ meeting }) => meeting.title))
}
