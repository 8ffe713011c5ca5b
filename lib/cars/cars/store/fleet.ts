import { writeAudit } from "@/lib/core/audit/store"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { licenceFor, mayDrive } from "../rules/fitness"
import { type DriverInput, MOST_VEHICLES, type VehicleInput } from "../schema/fleet"
import { lockCars } from "./lock"

// These run in the caller's transaction, who has checked the right.

const VEHICLE_FIELDS = [
  "name",
  "plate",
  "seats",
  "licence",
  "inspectionUntil",
  "insuranceUntil",
  "odometerKm",
  "hired",
  "retired",
  "note",
] as const
const DRIVER_FIELDS = ["licence", "licenceUntil", "hired", "retired"] as const

/** Adds or changes a vehicle. Refusals: no_such_vehicle, no_such_driver, vehicle_known, vehicle_licence_too_low, too_many_records. */
export async function saveVehicle(
  tx: Tx,
  actor: Actor,
  { vehicleId, odometerKm: typed, ...input }: VehicleInput & { keptColumns?: KeptColumns },
  now: Date = clock.now(),
): Promise<Outcome<{ vehicleId: string }>> {
  await lockCars(tx)
  const before = await tx.vehicle.findUnique({ where: { id: vehicleId } })
  if (vehicleId && !before) return refuse({ code: "no_such_vehicle" })
  if (!before && (await tx.vehicle.count()) >= MOST_VEHICLES)
    return refuse({ code: "too_many_records", most: MOST_VEHICLES })
  const plate = input.plate.normalize("NFKC").toUpperCase()
  const twin = await tx.vehicle.findFirst({
    where: { id: { not: vehicleId }, OR: [{ name: input.name }, ...(plate ? [{ plate }] : [])] },
  })
  if (twin)
    return refuse({ code: "vehicle_known", name: twin.name, input: twin.name === input.name ? "name" : "plate" })
  if (input.driverId && (await tx.driver.count({ where: { id: input.driverId } })) === 0)
    return refuse({ code: "no_such_driver" })
  const needed = licenceFor(input.seats)
  const licence = input.licence || needed
  if (needed !== "C1" && licence !== "A3" && !mayDrive(licence, needed))
    return refuse({ code: "vehicle_licence_too_low", seats: input.seats, needed, input: "licence" })
  const odometerKm = typed ?? null
  const odometer = odometerKm !== (before?.odometerKm ?? null) && {
    odometerKm,
    odometerAt: odometerKm === null ? null : now,
  }
  const data = { ...input, ...odometer, plate, licence, driverId: input.driverId || null }
  const row = before ? await tx.vehicle.update({ where: { id: vehicleId }, data }) : await tx.vehicle.create({ data })
  await writeAudit(tx, actor, {
    action: "fleet.vehicle",
    subject: { kind: "fleet", id: row.id, title: row.name },
    before: before && pick(before, VEHICLE_FIELDS),
    after: pick(row, VEHICLE_FIELDS),
  })
  return accept({ vehicleId: row.id })
}

/** Makes a person a driver, or changes the driver that they are. Refuses no_such_person. */
export async function saveDriver(
  tx: Tx,
  actor: Actor,
  input: DriverInput & { keptColumns?: KeptColumns },
): Promise<Outcome<{ driverId: string }>> {
  await lockCars(tx)
  const { personId } = input
  const person = await tx.person.findUnique({ where: { id: personId }, select: { name: true, driver: true } })
  if (!person) return refuse({ code: "no_such_person" })
  const details = pick(input, DRIVER_FIELDS)
  const data = { ...details, keptColumns: input.keptColumns }
  const { id } = await tx.driver.upsert({ where: { personId }, create: { personId, ...data }, update: data })
  await writeAudit(tx, actor, {
    action: "fleet.driver",
    subject: { kind: "fleet", id, title: person.name },
    before: person.driver && pick(person.driver, DRIVER_FIELDS),
    after: details,
  })
  return accept({ driverId: id })
}
