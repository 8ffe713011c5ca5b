import { z } from "zod"
import { travelOf } from "@/lib/cars/dispatch/rules/travel"
import type { Travel } from "@/lib/cars/dispatch/schema"
import { db, type Tx } from "@/lib/platform/db"
import { type Fleet, LICENCES, VEHICLE_KINDS } from "../schema/fleet"

const licenceOf = z.enum(LICENCES)
const kindOf = z.enum(VEHICLE_KINDS)
const byName = new Intl.Collator("zh-CN", { numeric: true })

/** All vehicles and drivers, the retired too. Owned vehicles come before hired ones. The caller checks the right. */
export async function fleetOf(tx: Tx = db()): Promise<Fleet> {
  const vehicles = await tx.vehicle.findMany({ omit: { createdAt: true } })
  const drivers = await tx.driver.findMany({ include: { person: { select: { name: true } } }, orderBy: { id: "asc" } })
  return {
    vehicles: vehicles
      .map((row) => ({ ...row, kind: kindOf.parse(row.kind), licence: licenceOf.parse(row.licence) }))
      .sort((a, b) => Number(a.hired) - Number(b.hired) || byName.compare(a.name, b.name)),
    drivers: drivers.map(({ person, ...row }) => ({
      ...row,
      name: person.name,
      licence: licenceOf.parse(row.licence),
    })),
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
