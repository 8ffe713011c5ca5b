import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { ticketOf } from "../rules/rides"
import type { Tick } from "../schema/trip"
import { lockCars } from "./lock"

/**
 * The riders of a ride have got in or out, or with `at` null have not after all. The first report holds, so a driver and a companion
 * may both tick. The caller checks the right. Refuses ride_not_on_trip when the ride has gone elsewhere meanwhile.
 * `inferred`: the tick follows from another report, and only such a tick is taken back.
 */
export async function tickStop(
  tx: Tx,
  actor: Actor,
  { tripId, requestId, leg, kind }: Omit<Tick, "at"> & { readonly tripId: string },
  at: Date | null,
  inferred = false,
): Promise<Outcome<null>> {
  await lockCars(tx)
  const key = { tripId, requestId, leg, kind }
  const stop = await tx.tripStop.findFirst({
    where: { ...key, trip: { state: { not: "CANCELLED" } } },
    select: { trip: { select: { year: true, number: true } } },
  })
  if (!stop) return refuse({ code: "ride_not_on_trip" })
  const { count } = await (at
    ? tx.stopTick.createMany({ data: { ...key, at, inferred }, skipDuplicates: true })
    : tx.stopTick.deleteMany({ where: { ...key, ...(inferred && { inferred }) } }))
  if (count > 0)
    await writeAudit(tx, actor, {
      action: at ? (kind === "PICK_UP" ? "trip.pick_up" : "trip.drop_off") : "trip.untick",
      subject: { kind: "trip", id: tripId, title: ticketOf(stop.trip) },
    })
  return accept(null)
}
