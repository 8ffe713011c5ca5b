import type { EventHead } from "@/lib/core/events/schema"
import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { BUS_HOLD, type BusHolds } from "../rules/holds"

/** Earliest first. Callers check permissions. */
export async function holdsOfBuses(eventId: string, tx: Tx): Promise<BusHolds> {
  const buses = await tx.bus.findMany({ where: { eventId, vehicleId: { not: null } }, select: { id: true } })
  if (buses.length === 0) return new Map()
  const rows = await tx.occupancy.findMany({
    where: { eventId, cause: BUS_HOLD, subjectKind: "CAR" },
    orderBy: { from: "asc" },
  })
  const timesOf = (id: string) =>
    rows
      .filter(({ causeId }) => causeId.startsWith(id))
      .map(({ from, to }) => ({ from: toMinutes(from), to: toMinutes(to) }))
  return new Map(buses.map(({ id }) => [id, timesOf(id)]))
}

/** For the facts. Callers check permissions. */
export const installation = async (
  tx: Tx,
  { event }: { event: EventHead },
  rows: { BusRun: readonly object[] },
): Promise<BusHolds> => (rows.BusRun.length > 0 ? holdsOfBuses(event.id, tx) : new Map())
