import type { EventHead } from "@/lib/core/events/schema"
import { db, type Tx } from "@/lib/platform/db"
import type { PastSeat } from "../schema/history"

/**
 * Where the people of an event sat at earlier sessions of its term, by session. Empty when the event has no term.
 * `includingThis`: include the stored seats of the current session. Callers check permissions.
 */
export async function historyOf(
  { id: eventId, settings: { term, sessionOfTerm } }: Pick<EventHead, "id" | "settings">,
  { includingThis = false, tx = db() }: { includingThis?: boolean; tx?: Tx } = {},
): Promise<PastSeat[]> {
  if (term === "" || (sessionOfTerm === 1 && !includingThis)) return []
  return await tx.seatHistory.findMany({
    where: {
      person: { participations: { some: { eventId } } },
      term,
      session: includingThis ? { lte: sessionOfTerm } : { lt: sessionOfTerm },
    },
    select: { personId: true, session: true, row: true, rows: true, groupName: true, fromCentre: true },
    orderBy: [{ session: "asc" }, { personId: "asc" }],
  })
}
