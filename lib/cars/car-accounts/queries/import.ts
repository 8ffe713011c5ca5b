import { createHash } from "node:crypto"
import { mayDispatch } from "@/lib/cars/cars/policy"
import { fleetOf } from "@/lib/cars/cars/queries/fleet"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { ticketOf } from "@/lib/cars/cars/rules/rides"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { personsNamed } from "@/lib/core/people/queries/joinable"
import type { Actor } from "@/lib/kernel/actor"
import { encodeOutcome } from "@/lib/kernel/encoded"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { ImportChoices, ImportPreview, PreviewRow } from "@/lib/kernel/sheets/import"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { dayOf } from "@/lib/kernel/zoned"
import { aside } from "@/lib/platform/aside"
import { db, type Tx } from "@/lib/platform/db"
import type { SpreadsheetFile } from "@/lib/platform/xlsx"
import { type ImportedList, MOST_IMPORTED_ROWS } from "../rules/import/fields"
import { type PlaceWrite, planPlaces } from "../rules/import/places"
import type { FileRow } from "../rules/import/row"
import { rowsOfFile } from "../rules/import/sheets"
import { type KnownTrip, namesIn, planTrips } from "../rules/import/trips"
import { type FleetWrite, planVehicles } from "../rules/import/vehicles"
import type { PastTrip } from "../schema/register"
import { payersFor } from "./payers"

export type ListFile = { list: ImportedList; file: SpreadsheetFile; choices: ImportChoices | null }
type Planned = { readonly rows: readonly PreviewRow[] } & (
  | { readonly list: "vehicles"; readonly writes: readonly FleetWrite[] }
  | { readonly list: "places"; readonly writes: readonly PlaceWrite[] }
  | { readonly list: "trips"; readonly writes: readonly PastTrip[] }
)

async function knownTrips(tx: Tx, zone: string): Promise<KnownTrip[]> {
  const trips = await tx.trip.findMany({
    where: { OR: [{ number: { not: null } }, { state: "DONE" }] },
    include: { record: true, stops: { where: { position: 0 }, select: { request: { select: { originKey: true } } } } },
  })
  return trips.map(({ vehicleId, startsAt, record, stops, ...trip }) => ({
    vehicleId,
    ticket: ticketOf(trip),
    day: dayOf(startsAt, zone),
    outKm: record?.outKm ?? null,
    inKm: record?.inKm ?? null,
    statedMetres: record?.statedMetres ?? null,
    outAt: record?.outAt ?? null,
    originKeys: stops.map(({ request }) => request.originKey),
  }))
}

async function planOf(tx: Tx, actor: Actor, list: ImportedList, rows: readonly FileRow[], now: Date): Promise<Planned> {
  const named = (...fields: string[]) =>
    personsNamed(tx, actor, [
      ...new Set(
        rows.flatMap(({ record }) => fields.flatMap((field) => namesIn(textOf(record.cells[field]).slice(0, 200)))),
      ),
    ])
  const fleet = await fleetOf(tx)
  if (list === "vehicles") {
    const phones = await tx.person.findMany({ where: { driver: { isNot: null } }, select: { id: true, phone: true } })
    const drivers = fleet.drivers.map((driver) => ({
      ...driver,
      phone: phones.find(({ id }) => id === driver.personId)?.phone ?? "",
    }))
    return { list, ...planVehicles(rows, { ...fleet, drivers, persons: await named("driver") }) }
  }
  const { baseId } = await carRuleOf(tx)
  const places = await tx.place.findMany()
  const baseName = places.find(({ id }) => id === baseId)?.name ?? null
  if (list === "places")
    return { list, ...planPlaces(rows, { places, baseName, distances: await tx.placeDistance.findMany() }) }
  const { zone } = await officeSettingsOf(tx)
  const known = {
    persons: await named("riders", "payer"),
    payers: await payersFor(actor, tx),
    trips: await knownTrips(tx, zone),
  }
  return { list, ...planTrips(rows, { ...fleet, ...known, places, baseName, zone, now }) }
}

/** Compares a file with what is stored in `tx`. The caller checks the right. Refusals: those of the file, car_import_too_long. */
export async function plannedList(
  tx: Tx,
  actor: Actor,
  { list, file, choices }: ListFile,
  now: Date,
): Promise<Outcome<{ plan: Planned; preview: ImportPreview }>> {
  const read = await aside("readTables", file)
  if (!read.ok) return read
  const { sheets, notes, skipped, rows } = rowsOfFile(list, read.value, choices?.sheets ?? null)
  if (rows.length > MOST_IMPORTED_ROWS)
    return refuse({ code: "car_import_too_long", count: rows.length, most: MOST_IMPORTED_ROWS })
  const plan = await planOf(tx, actor, list, rows, now)
  const digest = createHash("sha256").update(JSON.stringify(plan.writes)).digest("hex")
  const inOrder = [...plan.rows, ...skipped].sort(
    (a, b) => a.sheet - b.sheet || (a.block ?? 0) - (b.block ?? 0) || a.row - b.row,
  )
  return accept({ plan, preview: { sheets, notes, rows: inOrder, digest } })
}

/** What importing a list would do, for the dispatcher. */
export async function previewList(actor: Actor, input: ListFile, now: Date): Promise<Outcome<ImportPreview>> {
  if (!mayDispatch(actor, await carRuleOf())) return refuse({ code: "not_allowed" })
  const planned = await plannedList(db(), actor, input, now)
  return planned.ok ? accept(planned.value.preview) : planned
}

/** previewList for the way to the browser. */
export const encodedListPreview = async (...input: Parameters<typeof previewList>) =>
  encodeOutcome(await previewList(...input))
