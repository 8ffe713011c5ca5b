import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import type { SeatTaken } from "../schema"
import { releaseFormat } from "../schema/release-format"

/** The releases of a plan, newest first. Empty when the actor may not see it. */
export async function releaseNumbers(
  actor: Actor,
  eventId: string,
  planId: string,
): Promise<{ releaseId: string; number: number }[]> {
  if (!(await eventFor(actor, eventId))) return []
  const rows = await db().seatingRelease.findMany({
    where: { planId, plan: { eventId } },
    select: { id: true, number: true },
    orderBy: { number: "desc" },
  })
  return rows.map(({ id, number }) => ({ releaseId: id, number }))
}

/** The seats of another plan of the event. Null when it does not exist or the actor may not see it. */
export async function seatsOfPlan(actor: Actor, eventId: string, planId: string): Promise<SeatTaken[] | null> {
  if (!(await eventFor(actor, eventId))) return null
  const plan = await db().seatingPlan.findFirst({
    where: { id: planId, eventId },
    select: { assignments: { select: { seatId: true, participationId: true } } },
  })
  return plan?.assignments ?? null
}

/** The seats of a release. Null when it does not exist or the actor may not see it. */
export async function seatsOfRelease(actor: Actor, eventId: string, releaseId: string): Promise<SeatTaken[] | null> {
  if (!(await eventFor(actor, eventId))) return null
  const row = await db().seatingRelease.findFirst({
    where: { id: releaseId, plan: { eventId } },
    select: { snapshot: true },
  })
  if (!row) return null
  const { seats } = releaseFormat.open(row.snapshot)
  return seats.map(({ seatId, participationId }) => ({ seatId, participationId }))
}
