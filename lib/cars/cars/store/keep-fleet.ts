import type { z } from "zod"
import { writeAudit } from "@/lib/core/audit/store"
import { identifier } from "@/lib/core/directory/queries/references"
import { addPersonInput } from "@/lib/core/directory/schema/inputs"
import { insertPerson } from "@/lib/core/directory/store/new-person"
import { writeDetails } from "@/lib/core/directory/store/people"
import { deleteUnusedPersons } from "@/lib/core/directory/store/unused"
import { cleanValues } from "@/lib/core/people/rules/clean"
import { personData } from "@/lib/core/people/store/person-data"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { readInput } from "@/lib/platform/input"
import { mayDispatch, maySeeTrips, maySetCarRule } from "../policy"
import { carRuleOf } from "../queries/rule"
import type { CarRule, carRuleInput, DistanceInput, driverFormInput, PlaceInput, VehicleInput } from "../schema/fleet"
import { OUTAGE } from "../schema/trip"
import { saveDriver, saveVehicle } from "./fleet"
import { withCars } from "./lock"
import { saveDistance, savePlace } from "./places"
import { changingTrips } from "./tell"

// What the dispatcher does on the pages of the fleet and the places.

/** A plate, a driver's number and the name of a place stand on the pages of riders. */
const inFleet = <T>(actor: Actor, work: (tx: Tx) => Promise<Outcome<T>>): Promise<Outcome<T>> =>
  withCars(actor, mayDispatch, (tx) => changingTrips(tx, actor, () => work(tx)))

export const enterVehicle = (actor: Actor, input: VehicleInput) => inFleet(actor, (tx) => saveVehicle(tx, actor, input))

/** Adds a driver, who is picked from the directory or entered there, or changes one. Refuses driver_known, and as `insertPerson`. */
export const enterDriver = (
  actor: Actor,
  { driverId, personIds: [picked], ...input }: z.output<typeof driverFormInput>,
) =>
  inFleet(actor, async (tx): Promise<Outcome<{ driverId: string }>> => {
    if (driverId) {
      const driver = await tx.driver.findUnique({ where: { id: driverId }, include: { person: true } })
      if (!driver) return refuse({ code: "no_such_driver" })
      const before = personData(driver.person)
      const cleaned = cleanValues({ ...before, name: input.name || before.name, phone: input.phone })
      if (!cleaned.ok) return cleaned
      await writeDetails(tx, actor, driver.personId, before, { name: cleaned.value.name, phone: cleaned.value.phone })
      return saveDriver(tx, actor, { ...input, personId: driver.personId })
    }
    if (picked) {
      if ((await tx.driver.count({ where: { personId: picked } })) > 0) return refuse({ code: "driver_known" })
      return saveDriver(tx, actor, { ...input, personId: picked })
    }
    if (input.name === "") return refuse({ code: "driver_unnamed", input: "name" })
    const details = readInput(addPersonInput, input)
    const person = details.ok ? await insertPerson(tx, THE_PROGRAM, details.value) : details
    return person.ok ? saveDriver(tx, actor, { ...input, personId: person.value.id }) : person
  })

/** Deletes a row unless anything refers to it. Later nouns refer to the fleet too, so the database is asked. */
async function deleteUnused(
  tx: Tx,
  table: "Vehicle" | "Driver" | "Place",
  id: string,
  except: readonly string[],
): Promise<boolean> {
  const references = await tx.$queryRaw<{ table: string; column: string }[]>`
    SELECT relname::text AS "table", attname::text AS "column" FROM pg_constraint JOIN pg_class ON pg_class.oid = conrelid
      JOIN pg_attribute ON attrelid = conrelid AND attnum = conkey[1]
    WHERE contype = 'f' AND confrelid = quote_ident(${table})::regclass AND relname <> ALL(${[...except]}::name[])`
  for (const reference of references) {
    const used = await tx.$queryRaw<
      unknown[]
    >`SELECT 1 FROM ${identifier(reference.table)} WHERE ${identifier(reference.column)} = ${id} LIMIT 1`
    if (used.length > 0) return false
  }
  await tx.occupancy.deleteMany({ where: { subjectId: id, cause: OUTAGE } })
  if ((await tx.occupancy.count({ where: { subjectKind: { in: ["CAR", "DRIVER"] }, subjectId: id } })) > 0) return false
  await tx.$executeRaw`DELETE FROM ${identifier(table)} WHERE id = ${id}`
  return true
}

/** Refuses fleet_in_use for a vehicle that has a past: it can be retired instead. */
export const removeVehicle = (actor: Actor, { vehicleId }: { vehicleId: string }) =>
  withCars(actor, mayDispatch, async (tx): Promise<Outcome<null>> => {
    const vehicle = await tx.vehicle.findUnique({ where: { id: vehicleId } })
    if (!vehicle) return refuse({ code: "no_such_vehicle" })
    if (!(await deleteUnused(tx, "Vehicle", vehicleId, []))) return refuse({ code: "fleet_in_use", name: vehicle.name })
    await writeAudit(tx, actor, {
      action: "fleet.remove",
      subject: { kind: "fleet", id: vehicleId, title: vehicle.name },
    })
    return accept(null)
  })

export const removeDriver = (actor: Actor, { driverId }: { driverId: string }) =>
  withCars(actor, mayDispatch, async (tx): Promise<Outcome<null>> => {
    const driver = await tx.driver.findUnique({ where: { id: driverId }, include: { person: true } })
    if (!driver) return refuse({ code: "no_such_driver" })
    const { name } = driver.person
    if (!(await deleteUnused(tx, "Driver", driverId, ["Vehicle"]))) return refuse({ code: "fleet_in_use", name })
    await deleteUnusedPersons(tx, [driver.personId])
    await writeAudit(tx, actor, { action: "fleet.remove", subject: { kind: "fleet", id: driverId, title: name } })
    return accept(null)
  })

async function storeRule(tx: Tx, { dispatcherId, approverId, baseId, ...settings }: CarRule): Promise<void> {
  const values = { dispatcherId, approverId, baseId, settings }
  await tx.carRule.upsert({ where: { id: "office" }, create: { id: "office", ...values }, update: values })
}

/** Makes a place the base, unless there is one. The caller has checked the right. */
export async function takeAsBase(tx: Tx, baseId: string): Promise<void> {
  const rule = await carRuleOf(tx)
  if (!rule.baseId) await storeRule(tx, { ...rule, baseId })
}

/** Saves a place. With `isBase` it is where the cars are parked, unless that is known already. */
export const enterPlace = (actor: Actor, { isBase, ...input }: PlaceInput & { isBase: boolean }) =>
  inFleet(actor, async (tx) => {
    const saved = await savePlace(tx, actor, input)
    if (saved.ok && isBase) await takeAsBase(tx, saved.value.placeId)
    return saved
  })

export const removePlace = (actor: Actor, { placeId }: { placeId: string }) =>
  withCars(actor, mayDispatch, async (tx): Promise<Outcome<null>> => {
    const place = await tx.place.findUnique({ where: { id: placeId } })
    if (!place) return refuse({ code: "no_such_place" })
    // Requests that never had a car leave nothing to keep.
    const closed = { state: { in: ["CANCELLED", "RETURNED"] }, stops: { none: {} } }
    const passing = { onwardIds: { has: placeId } }
    await tx.carRequest.deleteMany({ where: { ...closed, OR: [{ fromId: placeId }, { toId: placeId }, passing] } })
    if (
      (await tx.carRequest.count({ where: passing })) > 0 ||
      !(await deleteUnused(tx, "Place", placeId, ["PlaceDistance"]))
    )
      return refuse({ code: "place_in_use", name: place.name })
    await writeAudit(tx, actor, { action: "place.remove", subject: { kind: "place", id: placeId, title: place.name } })
    return accept(null)
  })

export const enterDistance = (actor: Actor, input: DistanceInput) =>
  withCars(actor, mayDispatch, (tx) => saveDistance(tx, actor, input))

export const removeDistance = (actor: Actor, { fromId, toId }: { fromId: string; toId: string }) =>
  withCars(actor, mayDispatch, async (tx): Promise<Outcome<null>> => {
    const ends = { in: [fromId, toId] }
    const before = await tx.placeDistance.findFirst({ where: { fromId, toId }, include: { from: true, to: true } })
    if (!before) return refuse({ code: "no_such_place" })
    await tx.placeDistance.deleteMany({ where: { fromId: ends, toId: ends } })
    const subject = { kind: "place", id: fromId, title: `${before.from.name} – ${before.to.name}` }
    await writeAudit(tx, actor, { action: "place.distance", subject, before: { minutes: before.minutes } })
    return accept(null)
  })

/** Saves the office's rule. Refusals: not_allowed, no_such_place, car_role_unfit. */
export const saveCarRule = (actor: Actor, fields: z.output<typeof carRuleInput>) =>
  withCars(actor, maySetCarRule, async (tx, before): Promise<Outcome<null>> => {
    const users = await tx.user.findMany({ select: { id: true, displayName: true, role: true } })
    const userOf = (userId: string | null) => users.find(({ id }) => id === userId)
    for (const input of ["dispatcherId", "approverId"] as const) {
      const user = userOf(fields[input])
      if (fields[input] && !(user && maySeeTrips({ ...user, kind: "user", name: "" })))
        return refuse({ code: "car_role_unfit", input })
    }
    if (fields.baseId && (await tx.place.count({ where: { id: fields.baseId } })) === 0)
      return refuse({ code: "no_such_place" })
    const after = {
      ...fields,
      dispatcherId: fields.dispatcherId || null,
      approverId: fields.approverId || null,
      baseId: fields.baseId || null,
    }
    await storeRule(tx, after)
    const audited = ({ approval, dispatcherId, approverId }: CarRule) => ({
      approval,
      dispatcher: userOf(dispatcherId)?.displayName ?? "",
      approver: userOf(approverId)?.displayName ?? "",
    })
    const subject = { kind: "fleet", id: "office", title: "" }
    await writeAudit(tx, actor, { action: "fleet.rule", subject, before: audited(before), after: audited(after) })
    return accept(null)
  })
