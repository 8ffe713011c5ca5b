import { mayDispatch } from "@/lib/cars/cars/policy"
import { saveDriver, saveVehicle } from "@/lib/cars/cars/store/fleet"
import { withCars } from "@/lib/cars/cars/store/lock"
import { placeNamed, saveDistance, savePlace } from "@/lib/cars/cars/store/places"
import { writeAudit } from "@/lib/core/audit/store"
import { writeDetails } from "@/lib/core/directory/store/people"
import { personData } from "@/lib/core/people/store/person-data"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { type ListFile, plannedList } from "../queries/import"
import type { PlaceWrite } from "../rules/import/places"
import type { FleetWrite } from "../rules/import/vehicles"
import { withAccounts } from "./lock"
import { insertPastTrips } from "./past-trips"
import type { Writing } from "./post"

export type ListImported = { created: number; updated: number; unchanged: number; errors: number }

async function writeFleet({ tx, actor }: Writing, writes: readonly FleetWrite[]): Promise<Outcome<null>> {
  /** One new driver may stand beside several vehicles. The first row that names them counts. */
  const drivers = new Map<string, string>()
  for (const { vehicle, driver } of writes) {
    const key = driver?.personId || (driver?.name ?? "")
    if (driver && !drivers.has(key)) {
      const { name, phone } = driver
      const known = await tx.person.findUnique({ where: { id: driver.personId } })
      if (known && known.phone !== phone) await writeDetails(tx, actor, known.id, personData(known), { phone })
      const person = known ?? (await tx.person.create({ data: { name, phone } }))
      const saved = await saveDriver(tx, actor, { ...driver, personId: person.id })
      if (!saved.ok) return saved
      drivers.set(key, saved.value.driverId)
    }
    const saved =
      vehicle && (await saveVehicle(tx, actor, { ...vehicle, driverId: drivers.get(key) ?? vehicle.driverId }))
    if (saved && !saved.ok) return saved
  }
  return accept(null)
}

async function writePlaces({ tx, actor }: Writing, writes: readonly PlaceWrite[]): Promise<Outcome<null>> {
  for (const { place, drive } of writes) {
    const known = await tx.place.findUnique({ where: { name: place.name } })
    const details = { ...pick(place, ["name", "address", "far", "home"]), otherNames: [...place.otherNames] }
    const saved = await savePlace(tx, actor, {
      ...details,
      unlisted: false,
      placeId: known?.id ?? "",
      venueId: known?.venueId ?? "",
    })
    if (!saved.ok) return saved
    if (!drive) continue
    const from = await placeNamed(tx, actor, drive.from)
    const way = from.ok
      ? await saveDistance(tx, actor, { ...drive, fromId: from.value.placeId, toId: saved.value.placeId })
      : from
    if (!way.ok) return way
  }
  return accept(null)
}

/** Imports what the preview showed, or nothing. Refusals: those of the file and of the fleet, import_changed_meanwhile, nothing_to_import. */
export const importList = (
  actor: Actor,
  input: ListFile & { digest: string },
  now: Date,
): Promise<Outcome<ListImported>> =>
  (input.list === "trips" ? withAccounts : withCars)<ListImported>(actor, mayDispatch, async (tx) => {
    const planned = await plannedList(tx, actor, input, now)
    if (!planned.ok) return planned
    const { plan, preview } = planned.value
    if (preview.digest !== input.digest) return refuse({ code: "import_changed_meanwhile" })
    if (plan.writes.length === 0) return refuse({ code: "nothing_to_import" })
    const writing = { tx, actor, now }
    const written = await (plan.list === "vehicles"
      ? writeFleet(writing, plan.writes)
      : plan.list === "places"
        ? writePlaces(writing, plan.writes)
        : insertPastTrips(writing, plan.writes))
    if (!written.ok) return written
    const count = (status: string): number => plan.rows.filter((row) => row.status === status).length
    const done = {
      created: count("create"),
      updated: count("update"),
      unchanged: count("unchanged"),
      errors: count("error"),
    }
    const subject = { kind: "car_register", id: input.list, title: input.file.name }
    await writeAudit(tx, actor, { action: "car_register.import", subject, after: done })
    return accept(done)
  })
