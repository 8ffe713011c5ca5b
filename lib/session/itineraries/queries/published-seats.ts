import { eventFor } from "@/lib/core/events/queries/access"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { frozenPlan, versionHeads } from "./versions"

/**
 * The numbers of the published versions of an event, newest first, for comparing their seats with the draft. Empty when
 * the actor may not see the event.
 */
export async function publishedNumbers(
  actor: Actor,
  eventId: string,
): Promise<{ versionId: string; number: number }[]> {
  if (!(await eventFor(actor, eventId))) return []
  const heads = await versionHeads(db(), eventId)
  return heads.flatMap(({ id, number, status }) =>
    status === "PUBLISHED" && number !== null ? [{ versionId: id, number }] : [],
  )
}

/** The seats of one meeting in a published version. Null when it does not exist or the actor may not see it. */
export async function publishedSeats(
  actor: Actor,
  eventId: string,
  versionId: string,
  meetingId: string,
): Promise<{ participationId: string; seatId: string }[] | null> {
  if (!(await eventFor(actor, eventId))) return null
  const plan = await frozenPlan(db(), eventId, versionId)
  const seating = plan?.seating.find((candidate) => candidate.meetingId === meetingId)
  return seating ? seating.seats.map(({ participationId, seatId }) => ({ participationId, seatId })) : null
}
