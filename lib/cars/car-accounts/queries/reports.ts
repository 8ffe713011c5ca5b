import { z } from "zod"
import { mayDispatch } from "@/lib/cars/cars/policy"
import { fleetDetailsOf } from "@/lib/cars/cars/queries/fleet"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { type OpenReport, TROUBLES } from "../schema/driver"

const kindOf = z.enum(TROUBLES)

/** What drivers have reported and nobody has settled, earliest first. A delay ends with its trip. The caller checks that the reader dispatches. */
export async function openReports(now: Date): Promise<OpenReport[]> {
  const rows = await db().driverReport.findMany({
    where: {
      settledAt: null,
      kind: { in: [...TROUBLES] },
      NOT: { kind: "delay", trip: { state: { in: ["DONE", "CANCELLED"] } } },
    },
    include: { trip: true },
    orderBy: { at: "asc" },
  })
  if (rows.length === 0) return []
  const { zone } = await officeSettingsOf()
  const { vehicles, drivers } = await fleetDetailsOf()
  return rows.map(({ nonce, tripId, note, minutes, at, trip, ...row }) => {
    const kind = kindOf.parse(row.kind)
    const vehicle = vehicles.find(({ id }) => id === (row.vehicleId || trip.vehicleId))
    const driver = drivers.find(({ id }) => id === (row.driverId || trip.driverId))
    return {
      nonce,
      kind,
      tripId,
      note,
      minutes,
      at: toMinutes(at),
      subjectId: { breakdown: vehicle, ill: driver, delay: undefined }[kind]?.id ?? null,
      day: dayOf(kind === "delay" || trip.startsAt > now ? trip.startsAt : now, zone),
      vehicle: vehicle?.name ?? "",
      name: driver?.name ?? "",
      phone: driver?.phone ?? "",
    }
  })
}

/** Whether a driver's report may come in for the actor at any moment: they dispatch, and the office has drivers. */
export const getsDriverReports = async (actor: Actor): Promise<boolean> =>
  mayDispatch(actor, await carRuleOf()) && (await db().driver.count()) > 0
