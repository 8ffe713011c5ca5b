import { licenceFor, mayDrive } from "@/lib/cars/cars/rules/fitness"
import {
  type Driver,
  type DriverInput,
  LICENCES,
  MOST_SEATS,
  type Vehicle,
  type VehicleInput,
  type VehicleKind,
  vehicleInput,
} from "@/lib/cars/cars/schema/fleet"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { personPhone } from "@/lib/core/people/rules/phone"
import type { FieldChange } from "@/lib/kernel/sheets/import"
import { yesOrNo } from "@/lib/kernel/yes-no"
import { changesTo, type FileRow, given, type ListPlan, plainKey } from "./row"

export type KnownPerson = Readonly<{ id: string; name: string; phone: string }>
export type FleetSituation = Readonly<{
  vehicles: readonly Vehicle[]
  drivers: readonly (Driver & { readonly phone: string })[]
  /** People of the directory who have a name that the file gives to a driver. */
  persons: readonly KnownPerson[]
}>

/** Without `personId` the person is new. A row may have only a vehicle, or only a driver. */
type DriverWrite = DriverInput & { readonly name: string; readonly phone: string }
export type FleetWrite = { readonly vehicle: VehicleInput | null; readonly driver: DriverWrite | null }

const SEATS = /^(?:座|人|个|座位)$/
const KIND_WORDS: readonly (readonly [VehicleKind, RegExp])[] = [
  ["MINIBUS", /中巴|中型|考斯特|柯斯达|minibus/i],
  ["BUS", /大巴|大客|大型|bus|coach/i],
  ["VAN", /商务|面包|mpv|gl8|van/i],
  ["SUV", /越野|suv/i],
  ["SEDAN", /轿车|小车|sedan|saloon|^car$/i],
]
const kindBySeats = (seats: number): VehicleKind =>
  seats <= 4 ? "SEDAN" : seats < 9 ? "VAN" : seats < 23 ? "MINIBUS" : "BUS"
const isHired = (text: string): boolean | null =>
  /^(?:租|外租|社会)/.test(text)
    ? true
    : /^(?:自有|自购|在编|公务|公车|机要|应急|执法|特种|老干部)/.test(text)
      ? false
      : yesOrNo(text)

/** The seats for passengers. A registration's 核载, and the usual 5 and 7 seats of a car, count the driver. */
function passengersOf(row: FileRow): number | undefined {
  const count = (field: string, least: number): number | undefined => {
    const value = row.number(field, SEATS, least, MOST_SEATS)
    return value === undefined || Number.isInteger(value) ? value : row.fail(field, "car_number_unreadable", { value })
  }
  const passengers = count("passengers", 1)
  const capacity = count("capacity", 2)
  const seats = count("seats", 1)
  if (passengers !== undefined) return passengers
  const withDriver = capacity ?? (seats === 5 || seats === 7 ? seats : undefined)
  if (withDriver === undefined) return seats
  row.warn(capacity ? "capacity" : "seats", "car_seats_with_driver", { seats: withDriver - 1 })
  return withDriver - 1
}

function vehicleOf(row: FileRow, vehicles: readonly Vehicle[]): { ask: VehicleInput; changes: FieldChange[] } | null {
  const plate = row.text("plate", 20)?.normalize("NFKC").toUpperCase()
  const name = row.text("vehicle", 30)
  const label = name ?? plate
  if (label === undefined) return null
  const byPlate = vehicles.find((known) => known.plate !== "" && plainKey(known.plate) === plainKey(plate ?? label))
  const byName = vehicles.find((known) => plainKey(known.name) === plainKey(label))
  if (byPlate && byName && byPlate !== byName) row.fail("plate", "car_plate_of_other", { name: byPlate.name })
  const before = byPlate ?? byName
  const model = row.text("kind")
  const kind = KIND_WORDS.find(([, words]) => words.test(model ?? ""))?.[0]
  const seats = passengersOf(row)
  const values = given({
    plate: byPlate ? undefined : plate,
    kind,
    hired: row.read("hired", isHired),
    onCall: row.yes("onCall"),
    retired: row.yes("retired"),
    inspectionUntil: row.until("inspectionUntil"),
    insuranceUntil: row.until("insuranceUntil"),
    note: row.text("note"),
  })
  const passengers = seats ?? before?.seats
  if (passengers === undefined && !row.failed) row.fail(null, "car_seats_missing")
  if (passengers === undefined || row.failed) return null
  if (!before && !kind) row.warn(model ? "kind" : null, "car_kind_by_seats")
  const fresh = { name: label, kind: kindBySeats(passengers), note: kind ? "" : (model ?? "") }
  const keepsLicence = before && (before.seats === passengers || mayDrive(before.licence, licenceFor(passengers)))
  const known = before && {
    ...before,
    vehicleId: before.id,
    driverId: before.driverId ?? "",
    licence: keepsLicence ? before.licence : "",
  }
  const changes = before
    ? changesTo({ ...before, driverId: "", passengers: before.seats }, { ...values, passengers: seats })
    : []
  return { ask: vehicleInput.parse({ ...(known ?? fresh), ...values, seats: passengers }), changes }
}

function driverOf(row: FileRow, { drivers, persons }: FleetSituation, vehicle: VehicleInput | null) {
  const written = row.text("driver", 40)
  if (written === undefined) return null
  if (/[、,，/;；]/.test(written)) return row.fail("driver", "car_one_driver") ?? null
  const { name } = splitAnnotation(written)
  if (name === "") return row.fail("driver", "empty_name") ?? null
  const phone = row.read(
    "phone",
    (text) => [personPhone(text)].map((read) => ("phone" in read ? read.phone : null))[0] ?? null,
    "car_phone_unreadable",
  )
  const named = <Person extends KnownPerson>(all: readonly Person[]): Person[] =>
    all.filter((other) => plainKey(other.name) === plainKey(name))
  const fitting = <Person extends KnownPerson>(all: readonly Person[]): Person[] =>
    all.filter((other) => !phone || !other.phone || other.phone === phone)
  const namesakes = named(drivers)
  const [driver, otherDriver] = namesakes.length > 1 ? fitting(namesakes) : namesakes
  const [person, otherPerson] = driver ? [] : fitting(named(persons))
  if (otherDriver || otherPerson) row.fail("driver", "car_which_person", { name })
  // Of several classes, such as A1A2 or C1D, the one that allows most.
  const licence = row.read(
    "licence",
    (text) => LICENCES.findLast((known) => text.toUpperCase().includes(known)) ?? null,
  )
  const own = vehicle ? {} : { hired: row.read("hired", isHired), retired: row.yes("retired") }
  const values = given({ phone, licence, licenceUntil: row.until("licenceUntil"), ...own })
  if (!driver && !licence) row.warn("driver", "car_licence_assumed")
  const fresh = {
    personId: person?.id ?? "",
    name,
    phone: person?.phone ?? "",
    licence: "C1" as const,
    licenceUntil: "",
    hired: vehicle?.hired ?? false,
    retired: false,
  }
  const write: DriverWrite = { ...(driver ?? fresh), ...values }
  return { write, before: driver, changes: driver ? changesTo(driver, values) : [] }
}

/** A list of vehicles with their drivers, or of drivers alone. Vehicles are known by plate or name, and drivers by name. */
export function planVehicles(rows: readonly FileRow[], situation: FleetSituation): ListPlan<FleetWrite> {
  const writes: FleetWrite[] = []
  const firstRows = new Map<string, number>()
  const shown = rows.map((row) => {
    const vehicle = vehicleOf(row, situation.vehicles)
    const driver = driverOf(row, situation, vehicle?.ask ?? null)
    if (!vehicle && !driver && !row.failed) row.fail(null, "car_vehicle_missing")
    const keys = vehicle
      ? [vehicle.ask.name, vehicle.ask.plate].filter(Boolean).map(plainKey)
      : [`driver ${driver?.write.name} ${driver?.write.phone}`]
    const first = keys.map((key) => firstRows.get(key)).find(Boolean)
    if (first && !row.failed) row.fail(null, "car_row_twice", { row: first })
    if (row.failed) return row.shown("error")
    for (const key of keys) firstRows.set(key, row.record.row)
    const isNew = vehicle ? vehicle.ask.vehicleId === "" : !driver?.before
    const changes = [...(vehicle?.changes ?? []), ...(driver?.changes ?? [])]
    if (vehicle && driver && !isNew && driver.before?.id !== vehicle.ask.driverId) {
      const from = situation.drivers.find(({ id }) => id === vehicle.ask.driverId)?.name ?? ""
      changes.push({ field: "driver", from, to: driver.write.name })
    }
    if (!isNew && changes.length === 0) return row.shown("unchanged")
    writes.push({ vehicle: vehicle?.ask ?? null, driver: driver?.write ?? null })
    return row.shown(isNew ? "create" : "update", changes)
  })
  return { rows: shown, writes }
}
