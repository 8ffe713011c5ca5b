import { db, type Tx } from "@/lib/platform/db"

export type EventVenue = { readonly id: string; readonly name: string; readonly address: string }

/** Where an event takes place: the only venue of its rooms, or else the venue that it was created with. Callers check permissions. */
export async function loadEventVenue(eventId: string, tx: Tx = db()): Promise<EventVenue | null> {
  const select = { id: true, name: true, address: true }
  const used = await tx.venue.findMany({
    where: { name: { not: "" }, rooms: { some: { meetings: { some: { eventId } } } } },
    select,
    take: 2,
  })
  const [only] = used.length === 1 ? used : []
  return only ?? tx.venue.findFirst({ where: { events: { some: { id: eventId } } }, select })
}
