import { enumerated } from "@/lib/kernel/listed"
import { db, type Tx } from "@/lib/platform/db"
import { drivenMetres } from "../rules/readings"

export type EventCarCost = {
  readonly tripId: string
  readonly number: number | null
  readonly day: string
  readonly vehicle: string
  readonly purpose: string
  /** Of the whole trip. */
  readonly metres: number
  /** The event's share. */
  readonly fen: number
}

/** The finished trips for which an event pays, earliest first. The caller checks the right. */
export async function carCostsOfEvent(eventId: string, tx: Tx = db()): Promise<EventCarCost[]> {
  const trips = await tx.trip.findMany({
    where: { state: "DONE", entries: { some: { eventId } } },
    include: {
      vehicle: true,
      record: true,
      entries: { where: { eventId } },
      stops: { where: { request: { payerEventId: eventId } }, select: { request: { select: { purpose: true } } } },
    },
    orderBy: [{ startsAt: "asc" }, { id: "asc" }],
  })
  return trips
    .map(({ id, number, vehicle, record, entries, stops }) => ({
      tripId: id,
      number,
      day: entries.at(-1)?.day ?? "",
      vehicle: vehicle.name,
      purpose: enumerated([...new Set(stops.map(({ request }) => request.purpose))].filter(Boolean)),
      metres: (record && drivenMetres(record)) ?? 0,
      fen: entries.reduce((sum, { fen }) => sum - fen, 0),
    }))
    .filter(({ fen }) => fen !== 0)
}
