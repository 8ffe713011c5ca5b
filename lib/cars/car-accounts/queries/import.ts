import { mayDispatch } from "@/lib/cars/cars/policy"
import { fleetDetailsOf } from "@/lib/cars/cars/queries/fleet"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { type ImportInput, type Planned, planImport } from "@/lib/core/imports/queries/plan"
import type { DayContext } from "@/lib/core/imports/rules/kinds/day"
import type { KnownPerson } from "@/lib/core/imports/rules/persons"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import type { Preview } from "@/lib/core/imports/schema/preview"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { personsNamed } from "@/lib/core/people/queries/joinable"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { whenReader } from "@/lib/kernel/sheets/time-cells"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import type { ImportedList } from "../rules/import/common"
import { FLEET } from "../rules/import/fleet-list"
import { PLACES, type PlaceWrite, planPlaces } from "../rules/import/places"
import { planTrips, type TripWrites } from "../rules/import/trips"
import { TRIPS, type TripRow, VehicleNames } from "../rules/import/trips-list"
import { type FleetRow, type FleetWrite, planVehicles } from "../rules/import/vehicles"
import type { TripSheet } from "../schema/register"
import { payersFor } from "./payers"
import { mileagesOf } from "./readings"
import { sheetsOf } from "./sheets"

// Each of these compares a file with what is stored in `tx`, and refuses as `planImport`. The caller checks the right.

type Reading = { readonly tx: Tx; readonly actor: Actor; readonly now: Date }
type Plan<Writes> = Promise<Outcome<Planned<Writes>>>

/** The trips around the days of these rows, with a margin for any zone. */
async function knownTrips(tx: Tx, rows: readonly TripRow[]): Promise<TripSheet[]> {
  const days = rows.flatMap(({ values }) => values.day?.day ?? []).sort()
  const [first] = days
  if (first === undefined) return []
  const startsAt = { gte: new Date(dayAfter(first, -1)), lt: new Date(dayAfter(days.at(-1) ?? first, 2)) }
  return sheetsOf(tx, { startsAt, OR: [{ number: { not: null } }, { state: "DONE" }] })
}

const personsOf = async ({ tx, actor }: Reading, names: readonly string[]): Promise<KnownPerson[]> =>
  (await personsNamed(tx, actor, [...new Set(names)])).map(({ id, name, phone, unit, post }) => {
    return { id, name, phone, belongs: [unit], label: [name, unit, post].filter(Boolean).join(" ") }
  })

const daysOf = async ({ tx, now }: Reading): Promise<DayContext> => ({
  today: dayOf(now, (await officeSettingsOf(tx)).zone),
  when: whenReader(),
})

async function placesOf(tx: Tx) {
  const { baseId } = await carRuleOf(tx)
  const places = (await tx.place.findMany()).map((place) => ({
    ...place,
    keptColumns: keptColumns.parse(place.keptColumns),
  }))
  return { places, baseName: places.find(({ id }) => id === baseId)?.name ?? null }
}

export async function plannedFleet(reading: Reading, input: ImportInput): Plan<FleetWrite[]> {
  const { tx } = reading
  const { vehicles, drivers } = await fleetDetailsOf(tx)
  const mileages = await mileagesOf(tx)
  const judge = async (rows: readonly FleetRow[]) =>
    planVehicles(rows, {
      vehicles: vehicles.map((vehicle) => ({ ...vehicle, mileage: mileages.get(vehicle.id) ?? null })),
      drivers,
      persons: await personsOf(
        reading,
        rows.flatMap(({ values }) => values.driver ?? []),
      ),
    })
  return planImport(tx, { list: FLEET, context: await daysOf(reading), judge }, input)
}

export async function plannedPlaces({ tx }: Reading, input: ImportInput): Plan<PlaceWrite[]> {
  const situation = { ...(await placesOf(tx)), distances: await tx.placeDistance.findMany() }
  return planImport(tx, { list: PLACES, context: null, judge: (rows) => planPlaces(rows, situation) }, input)
}

export async function plannedTrips(reading: Reading, input: ImportInput): Plan<TripWrites> {
  const { tx, actor } = reading
  const { vehicles, drivers } = await fleetDetailsOf(tx)
  const { zone } = await officeSettingsOf(tx)
  const context = { ...(await daysOf(reading)), vehicles: new VehicleNames(vehicles), recent: {} }
  const judge = async (rows: readonly TripRow[]) =>
    planTrips(rows, {
      ...context,
      ...(await placesOf(tx)),
      zone,
      drivers,
      persons: await personsOf(
        reading,
        rows.flatMap(({ values }) => [values.riders ?? [], values.payer ?? [], values.driver ?? []].flat()),
      ),
      payers: await payersFor(actor, tx),
      trips: await knownTrips(tx, rows),
    })
  return planImport(tx, { list: TRIPS, context, judge }, input)
}

/** What importing a list would do, for the dispatcher. */
export async function previewList(
  actor: Actor,
  input: ImportInput & { list: ImportedList },
  now: Date,
): Promise<Outcome<Preview>> {
  if (!mayDispatch(actor, await carRuleOf())) return refuse({ code: "not_allowed" })
  const plan = { vehicles: plannedFleet, places: plannedPlaces, trips: plannedTrips }[input.list]
  const planned = await plan({ tx: db(), actor, now }, input)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewList for the way to the browser. */
export const encodedListPreview = async (...input: Parameters<typeof previewList>) =>
  encodeOutcome(await previewList(...input))
