import { lockCars } from "@/lib/cars/cars/store/lock"
import { tickStop } from "@/lib/cars/cars/store/ticks"
import { writeAudit } from "@/lib/core/audit/store"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { LinkActor } from "@/lib/kernel/actor"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Received } from "@/lib/kernel/offline"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { inTransaction } from "@/lib/platform/db"
import type { LinkedDriver } from "../queries/links"
import { sheetOf } from "../queries/sheets"
import { isLateIn, isLateOut } from "../rules/late-taps"
import { DAYS_BACK, type DriverDeed } from "../schema/driver"
import type { RecordValues, TripSheet } from "../schema/register"
import { changeTrip, removeRecord, storeRecord, tripSubject } from "./change-trip"
import type { Writing } from "./post"

const BLANK = { inAt: null, inKm: null, statedMetres: null, statedFen: null, extraFen: 0 } as const
const VALUES = ["outAt", "inAt", "outKm", "inKm", "statedMetres", "statedFen", "extraFen"] as const

/** Doubtful readings are taken: the phone has asked the driver, and the register asks the dispatcher. */
async function carryOut(writing: Writing, trip: TripSheet, deed: DriverDeed, at: Date): Promise<Outcome<unknown>> {
  const record = trip.record && pick(trip.record, VALUES)
  const store = (values: RecordValues, reason = "") =>
    changeTrip(writing, trip, reason, () => storeRecord(writing, trip, values))
  const recorded = (km: number | null) => refuse({ code: "reading_recorded", km: km ?? "—" })
  switch (deed.kind) {
    case "out":
      if (record) return record.outKm === deed.km ? accept(null) : recorded(record.outKm)
      return store({ ...BLANK, outAt: isLateOut(trip, at) ? fromMinutes(trip.from) : at, outKm: deed.km })
    case "in": {
      if (!record)
        return refuse(
          trip.state === "CANCELLED"
            ? { code: "trip_cancelled", ticket: trip.ticket }
            : { code: "reading_out_missing" },
        )
      if (record.inAt) return record.inKm === deed.km ? accept(null) : recorded(record.inKm)
      const { zone } = await officeSettingsOf(writing.tx)
      const back = isLateIn(trip, at, trip.untimed.includes("outAt"), zone) ? fromMinutes(trip.to) : at
      return store({
        ...record,
        inKm: deed.km,
        extraFen: deed.extraFen,
        inAt: new Date(Math.max(+back, +record.outAt)),
      })
    }
    case "notOut":
      if (record?.inAt) return recorded(record.inKm)
      return record ? changeTrip(writing, trip, "", () => removeRecord(writing, trip)) : accept(null)
    case "tick":
    case "untick": {
      const stop = {
        ...pick(deed, ["tripId", "requestId", "leg"]),
        kind: deed.boards ? "PICK_UP" : "DROP_OFF",
      } as const
      return tickStop(writing.tx, writing.actor, stop, deed.kind === "tick" ? at : null)
    }
    case "correct":
      if (!record || record.outKm === null || (record.inAt === null) !== (deed.inKm === null))
        return refuse({ code: "register_stale" })
      if (record.inAt && +at - +record.inAt > DAYS_BACK * 86_400_000)
        return refuse({ code: "correction_too_late", days: DAYS_BACK })
      return store({ ...record, ...pick(deed, ["outKm", "inKm", "extraFen"]) }, deed.reason)
    default:
      await writeAudit(writing.tx, writing.actor, { action: `car_register.${deed.kind}`, subject: tripSubject(trip) })
      return accept(null)
  }
}

/** Takes one entry of a driver's phone, once. Refuses `trip_not_yours`, also for a trip that has gone to another driver meanwhile. */
export const takeDriverEntry = (
  driver: LinkedDriver,
  { nonce, at, deed }: Received<DriverDeed>,
  now: Date,
): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    await lockCars(tx)
    if ((await tx.driverReport.count({ where: { nonce } })) > 0) return accept(null)
    const trip = await sheetOf(tx, deed.tripId)
    if (!trip || trip.driver?.id !== driver.id) return refuse({ code: "trip_not_yours" })
    const actor: LinkActor = { kind: "standingLink", linkId: driver.linkId, name: driver.name }
    const waits =
      "note" in deed
        ? { note: deed.note, minutes: deed.minutes, vehicleId: trip.vehicle.id, driverId: driver.id }
        : { settledAt: now }
    // The tap is kept first: the costs and the audit row depend on whether it was late.
    await tx.driverReport.create({ data: { nonce, tripId: trip.id, kind: deed.kind, at, ...waits } })
    const done = await carryOut({ tx, actor, now }, trip, deed, at)
    return done.ok ? accept(null) : done
  })
