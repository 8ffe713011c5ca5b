import { z } from "zod"
import { travelOf } from "@/lib/cars/dispatch/rules/travel"
import type { Travel } from "@/lib/cars/dispatch/schema"
import { type KeptColumns, keptColumns } from "@/lib/core/imports/schema/kept"
import { db, type Tx } from "@/lib/platform/db"
import { type Driver, type Fleet, LICENCES, VEHICLE_KINDS, type Vehicle } from "../schema/fleet"

const licenceOf = z.enum(LICENCES)
const kindOf = z.enum(VEHICLE_KINDS)
const byName = new Intl.Collator("zh-CN", { numeric: true })

type FleetDetails = Readonly<{
  vehicles: readonly (Vehicle & Readonly<{ odometerKm: number | null; keptColumns: KeptColumns }>)[]
  drivers: readonly (Driver & Readonly<{ phone: string; keptColumns: KeptColumns }>)[]
}>

/** The fleet with the phones and kept columns that only the dispatcher sees. The caller checks the right. */
export async function fleetDetailsOf(tx: Tx = db()): Promise<FleetDetails> {
  const vehicles = await tx.vehicle.findMany({ omit: { createdAt: true, odometerAt: true } })
  const drivers = await tx.driver.findMany({
    include: { person: { select: { name: true, phone: true } } },
    orderBy: { id: "asc" },
  })
  const parsed = (row: { licence: string; keptColumns: unknown }) => ({
    licence: licenceOf.parse(row.licence),
    keptColumns: keptColumns.parse(row.keptColumns),
  })
  return {
    vehicles: vehicles
      .map((row) => ({ ...row, ...parsed(row), kind: kindOf.parse(row.kind) }))
      .sort((a, b) => Number(a.hired) - Number(b.hired) || byName.compare(a.name, b.name)),
    drivers: drivers.map(({ person, ...row }) => ({ ...row, ...person, ...parsed(row) })),
  }
}

/** The same without what the reader may not see. */
export async function fleetShown(dispatches: boolean): Promise<FleetDetails> {
  const fleet = await fleetDetailsOf()
  if (dispatches) return fleet
  return {
    vehicles: fleet.vehicles.map((vehicle) => ({ ...vehicle, keptColumns: [] })),
    drivers: fleet.drivers.map((driver) => ({ ...driver, phone: "", keptColumns: [] })),
  }
}

/** All vehicles and drivers, the retired too. Owned vehicles come before hired ones. The caller checks the right. */
export async function fleetOf(tx: Tx = db()): Promise<Fleet> {
  const { vehicles, drivers } = await fleetDetailsOf(tx)
  return {
    vehicles: vehicles.map(({ odometerKm: _, keptColumns: __, ...vehicle }) => vehicle),
    drivers: drivers.map(({ phone: _, keptColumns: __, ...driver }) => driver),
  }
}

/** The drives between these places. A gap is filled through other places, but never through somebody's home. */
export async function travelBetween(tx: Tx, placeIds: readonly string[]): Promise<Travel> {
  const usable = { OR: [{ home: false }, { id: { in: [...placeIds] } }] }
  const rows = await tx.placeDistance.findMany({ where: { from: usable, to: usable } })
  return travelOf(
    rows.map(({ fromId, toId, minutes, metres }) => ({ from: fromId, to: toId, minutes, metres })),
    placeIds,
  )
}
