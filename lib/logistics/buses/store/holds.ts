import { holdVehicle } from "@/lib/cars/cars/store/holds"
import type { Writing } from "@/lib/core/contracts/change"
import { meetingPlansOf } from "@/lib/core/meetings/queries/plan"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { BUS_HOLD, spansInUse } from "../rules/holds"

export async function releaseBus(tx: Tx, eventId: string, busId: string): Promise<void> {
  await tx.occupancy.deleteMany({ where: { eventId, cause: BUS_HOLD, causeId: { startsWith: busId } } })
}

/**
 * Holds the vehicles of these buses for their runs as they stand, with their usual drivers where those drive them. Refuses as
 * `holdVehicle` for a run to come to one of the meetings in `needed`. Any other that cannot be held becomes a finding.
 */
export async function holdBuses(
  { tx, event, now }: Omit<Writing, "actor">,
  busIds: readonly string[],
  needed: readonly string[] = [],
): Promise<Outcome<null>> {
  const buses = await tx.bus.findMany({
    where: { id: { in: [...busIds] } },
    include: {
      runs: true,
      vehicle: { select: { driver: { select: { id: true, person: { select: { name: true } } } } } },
    },
    orderBy: { id: "asc" },
  })
  for (const { id } of buses) await releaseBus(tx, event.id, id)
  const meetings = buses.some(({ vehicleId }) => vehicleId) ? await meetingPlansOf(event.id, tx) : []
  for (const { id, name, runs, vehicleId, vehicle, driverName } of buses) {
    if (!vehicleId) continue
    const driverId = vehicle?.driver?.person.name === driverName ? vehicle.driver.id : null
    const hold = { cause: BUS_HOLD, vehicleId, driverId, eventId: event.id, title: `${event.shortTitle} ${name}` }
    for (const [at, { from, to, meetingIds }] of spansInUse(runs, meetings).entries()) {
      const taken = await holdVehicle(tx, { ...hold, causeId: `${id} ${at}`, from, to })
      if (!taken.ok && to > toMinutes(now) && meetingIds.some((meetingId) => needed.includes(meetingId))) return taken
    }
  }
  return accept(null)
}
