import { TRIP } from "@/lib/core/holds/schema"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { lockCars } from "./lock"

/**
 * The driver has left, or is back. A trip that is back early frees its vehicle, driver and riders from `at` on. The caller checks
 * the right and the trip's state, and writes the audit row.
 */
export async function markTrip(
  tx: Tx,
  tripId: string,
  state: "PLANNED" | "UNDER_WAY" | "DONE",
  at: Date,
): Promise<void> {
  await lockCars(tx)
  await tx.trip.update({ where: { id: tripId }, data: { state, revision: { increment: 1 } } })
  if (state !== "DONE") return
  const own = { cause: TRIP, causeId: tripId }
  // Plans count in whole minutes, and would not see the seconds of a hold that the database does.
  const end = fromMinutes(toMinutes(at))
  await tx.occupancy.deleteMany({ where: { ...own, from: { gte: end } } })
  await tx.occupancy.updateMany({ where: { ...own, to: { gt: end } }, data: { to: end } })
}
