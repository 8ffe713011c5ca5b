import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { canEditVenues } from "../queries/access"

export type VenuesRefusal = { readonly code: "not_allowed" }

/** Opens the venues for a change. Every write starts here. Checks the permission; writers take turns. */
export async function openVenues(tx: Tx, actor: Actor): Promise<Outcome<null, VenuesRefusal>> {
  if (!(await canEditVenues(actor, tx))) return refuse({ code: "not_allowed" })
  await lockVenues(tx)
  return accept(null)
}

/** Lets writers of venues take turns. The caller checks the right. */
export const lockVenues = (tx: Tx): Promise<unknown> => tx.$executeRaw`SELECT pg_advisory_xact_lock(hashtext('venues'))`

/**
 * Raises the draft's revision of every event that uses these rooms, because its plan has changed. Locks the events in
 * the order of their ids, like openDraft. Call it before locking rooms: whoever changes an event locks it first, then its rooms.
 */
export async function touchDrafts(tx: Tx, roomIds: readonly string[]): Promise<void> {
  const ids = [...roomIds]
  const events = await tx.$queryRaw<{ id: string }[]>`
    SELECT id FROM "Event" WHERE id IN (
      SELECT "eventId" FROM "Meeting" WHERE "roomId" = ANY(${ids})
      UNION SELECT p."eventId" FROM "SeatingPlan" p JOIN "Hall" h ON h.id = p."hallId" WHERE h."roomId" = ANY(${ids})
    ) ORDER BY id FOR UPDATE`
  await tx.$executeRaw`
    UPDATE "Event" SET "draftRevision" = "draftRevision" + 1 WHERE id = ANY(${events.map(({ id }) => id)})`
}
