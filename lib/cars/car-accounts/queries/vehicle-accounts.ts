import { z } from "zod"
import { fleetOf } from "@/lib/cars/cars/queries/fleet"
import type { Vehicle } from "@/lib/cars/cars/schema/fleet"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { drivenMetres } from "../rules/readings"
import { type Expense, type VehicleAccount, vehicleAccountOf } from "../rules/vehicle-account"
import { EXPENSE_KINDS } from "../schema/money"
import { type CarAccountAccess, carAccountAccessOf } from "./access"
import { daysIn } from "./entries"
import { instantsIn } from "./register"

const kindOf = z.enum(EXPENSE_KINDS)

export type VehicleAccounts = CarAccountAccess & {
  readonly year: number
  readonly vehicles: readonly Vehicle[]
  readonly accounts: readonly (VehicleAccount & { readonly vehicle: Vehicle })[]
  /** Latest first. */
  readonly expenses: readonly Expense[]
}

/** 单车核算 of a year, by default of this one. Null for those who do not keep the accounts. */
export async function vehicleAccountsFor(
  actor: Actor,
  asked: number | undefined,
  now: Date,
): Promise<VehicleAccounts | null> {
  const access = await carAccountAccessOf(actor, now)
  if (!access?.mayKeep) return null
  const year = asked ?? Number(access.today.slice(0, 4))
  const [{ vehicles }, rows, records] = await Promise.all([
    fleetOf(),
    db().carExpense.findMany({ where: { day: daysIn(year) }, orderBy: [{ day: "desc" }, { id: "desc" }] }),
    db().tripRecord.findMany({
      where: { trip: { state: "DONE", startsAt: instantsIn(year, access.zone) } },
      include: { trip: { select: { vehicleId: true } } },
    }),
  ])
  const expenses = rows.map((row) => ({ ...row, kind: kindOf.parse(row.kind) }))
  const accounts = vehicles.map((vehicle) => {
    const drives = records
      .filter(({ trip }) => trip.vehicleId === vehicle.id)
      .map((record) => ({ metres: drivenMetres(record) ?? 0, extraFen: record.extraFen }))
    return {
      vehicle,
      ...vehicleAccountOf(
        drives,
        expenses.filter(({ vehicleId }) => vehicleId === vehicle.id),
      ),
    }
  })
  const used = accounts.filter(({ vehicle, trips, total }) => !vehicle.retired || trips > 0 || total > 0)
  return { ...access, year, vehicles, accounts: used, expenses }
}
