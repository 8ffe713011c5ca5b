import { licenceFor, mayDrive } from "@/lib/cars/cars/rules/fitness"
import {
  type Driver,
  type DriverInput,
  type Vehicle,
  type VehicleInput,
  type VehicleKind,
  vehicleInput,
} from "@/lib/cars/cars/schema/fleet"
import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Judged } from "@/lib/core/imports/rules/judge"
import { joinKept, updateKept } from "@/lib/core/imports/rules/kept"
import { mainPhone } from "@/lib/core/imports/rules/kinds/phone"
import { type KnownPerson, PersonNames } from "@/lib/core/imports/rules/persons"
import type { ImportRow } from "@/lib/core/imports/rules/row"
import { isMergedWithAbove, writtenIn } from "@/lib/core/imports/rules/row"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { ValuesOf } from "@/lib/core/imports/schema/list"
import { type Change, READ, SKIP } from "@/lib/core/imports/schema/preview"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { isDoubtfulPhone, normalisePhone } from "@/lib/core/names/rules/phone"
import { enumerated } from "@/lib/kernel/listed"
import { changesTo, given, offeredDriver, phoneBeside, plainKey, saysNoDriver } from "./common"
import { type FleetColumns, isScrapped } from "./fleet-list"
import { askLicence, driverKey, noteLicence, shareLicences } from "./licences"

export type FleetRow = ImportRow<ValuesOf<FleetColumns>>
type Kept = { readonly keptColumns: KeptColumns }
/** `odometerKm`: as it was typed. `mileage`: the same, or a later reading of a trip. */
type KnownVehicle = Vehicle & Kept & { readonly odometerKm: number | null; readonly mileage: number | null }
type Candidate = KnownPerson & { readonly driver?: Driver & Kept }

export type FleetSituation = Readonly<{
  vehicles: readonly KnownVehicle[]
  drivers: readonly (Driver & Kept & { readonly phone: string })[]
  /** People of the directory who have a name that the file gives to a driver. */
  persons: readonly KnownPerson[]
}>

/** Without `personId` the person is new. A row may have only a vehicle, or only a driver. */
type DriverWrite = DriverInput & Kept & { readonly name: string; readonly phone: string }
export type FleetWrite = { readonly vehicle: (VehicleInput & Kept) | null; readonly driver: DriverWrite | null }

const KIND_WORDS: readonly (readonly [VehicleKind, RegExp])[] = [
  ["MINIBUS", /中巴|中型|考斯特|柯斯达|minibus/i],
  ["BUS", /大巴|大客|大型|bus|coach/i],
  ["VAN", /商务|面包|mpv|gl8|van/i],
  ["SUV", /越野|suv/i],
  ["SEDAN", /轿车|小车|sedan|saloon|^car$/i],
]
/** Any other text under 车型 also names a make, which is kept. */
const ONLY_KIND = /^(?:(?:[大中小]型)?(?:中巴|大巴|商务|面包|越野|[轿小客])?车?|sedan|suv|mpv|van|minibus|bus)$/i
const OF_MAKE = /品牌|型号|厂牌/
const WHOLE_MAKE = /(?:品牌|厂牌)型号$/
const kindBySeats = (seats: number): VehicleKind =>
  seats <= 4 ? "SEDAN" : seats < 9 ? "VAN" : seats < 23 ? "MINIBUS" : "BUS"

/** The seats for passengers. A registration's 核载 counts the driver, and so do the usual 5 and 7 seats of a car. */
function passengersOf(row: FleetRow): number | undefined {
  const { passengers, capacity, seats } = row.values
  if (passengers !== undefined) return passengers
  if (capacity !== undefined) {
    row.note("capacity", "car_seats_with_driver", "warning", { seats: capacity - 1 })
    return capacity - 1
  }
  if (seats === undefined || seats === 1) return seats
  const isCar = seats === 5 || seats === 7
  const code = isCar ? "car_seats" : "car_other_seats"
  const doubt = { key: code, code, options: plainOptions("yes", "no"), assumed: isCar ? "yes" : "no" }
  const free = row.ask("seats", doubt, String(seats)) === "yes" ? seats - 1 : seats
  row.show("passengers", [String(free)])
  return free
}

type Garage = Readonly<Record<"byPlate" | "byName", ReadonlyMap<string, KnownVehicle>>>

/** The make stands under one heading, whatever each file calls it. A vehicle that has one already keeps that heading. */
function withMake(row: FleetRow, kept: KeptColumns, stored: KeptColumns): KeptColumns {
  const { kind: model = "" } = row.values
  const written = row.source.columns.find(({ use, heading }) => use === "kind" && OF_MAKE.test(heading))?.heading
  const headings = stored.map(({ heading }) => heading)
  const heading = headings.find((each) => each === written || WHOLE_MAKE.test(each)) ?? "品牌型号"
  return joinKept(
    kept.map((each) =>
      WHOLE_MAKE.test(each.heading) && !headings.includes(each.heading) ? { ...each, heading } : each,
    ),
    ONLY_KIND.test(model) ? [] : [{ heading, text: model }],
  )
}

function vehicleOf(row: FleetRow, garage: Garage, kept: KeptColumns) {
  const { vehicle: name, kind: model = "", hired, onCall, retired, inspectionUntil, insuranceUntil, note } = row.values
  const plate = row.values.plate?.normalize("NFKC").toUpperCase()
  const label = name ?? plate
  if (label === undefined) return null
  const byPlate = garage.byPlate.get(plainKey(plate ?? label))
  const byName = garage.byName.get(plainKey(label))
  if (byPlate && byName && byPlate !== byName) row.note("plate", "car_plate_of_other", "error", { name: byPlate.name })
  const before = byPlate ?? byName
  const makes = [model, ...kept.filter(({ heading }) => OF_MAKE.test(heading)).map(({ text }) => text)]
  const [kind] = makes.flatMap((text) => KIND_WORDS.find(([, words]) => words.test(text))?.[0] ?? [])
  const seats = passengersOf(row) ?? before?.seats
  if (seats === undefined && !row.isStopped) row.note(null, "car_seats_missing", "error")
  if (seats === undefined || row.isStopped) return null
  if (!before && !kind) row.note(model ? "kind" : null, "car_kind_by_seats", "warning")

  const values = given({
    plate: byPlate ? undefined : plate,
    kind,
    hired,
    onCall,
    retired,
    inspectionUntil,
    insuranceUntil,
    note,
  })
  const read = row.values.odometer
  const odometerKm = read === before?.odometerKm || read === before?.mileage ? undefined : read
  const own = updateKept(before?.keptColumns ?? [], withMake(row, kept, before?.keptColumns ?? []))
  // A vehicle that is known by its plate takes the row's name, unless that is only the plate again.
  const newName = before && name && !byName && plainKey(name) !== plainKey(before.plate) ? name : undefined
  const keepsLicence = before && (before.seats === seats || mayDrive(before.licence, licenceFor(seats)))
  const known = before && {
    ...before,
    vehicleId: before.id,
    driverId: before.driverId ?? "",
    licence: keepsLicence ? before.licence : "",
  }
  const input = vehicleInput.parse({
    ...(known ?? { name: label, kind: kindBySeats(seats) }),
    ...values,
    ...given({ name: newName }),
    seats,
    odometerKm: odometerKm ?? before?.odometerKm ?? undefined,
  })
  const { keptColumns: _, ...stored } = before ?? { keptColumns: [] }
  const changes = changesTo(
    { ...stored, vehicle: before?.name, passengers: before?.seats, odometer: before?.mileage },
    { ...values, vehicle: newName, passengers: seats, odometer: odometerKm },
  )
  return { write: { ...input, keptColumns: own.kept }, changes: before ? [...changes, ...own.changes] : [] }
}

/** `vehicle`: that of the same row. Without one, all of the row is about the driver. */
function driverOf(
  row: FleetRow,
  names: PersonNames<Candidate>,
  vehicle: VehicleInput | null,
  kept: KeptColumns,
  drivesBus: boolean,
) {
  const { driver: name, licence, licenceUntil, hired, retired, phone: all = [] } = row.values
  const phone = mainPhone(all)
  const further = all.filter((number) => number !== phone)
  const person = name === undefined ? undefined : names.find(row, "driver", { name, phone })
  if (name === undefined || person === undefined) return null
  const before = person?.driver
  const values = given({ phone, licence, licenceUntil, ...(!vehicle && { hired, retired }) })
  const firstLicence = before?.licence ?? licence ?? askLicence(row, name, drivesBus)
  if (!firstLicence) return null
  const numbers = further.length > 0 ? [{ heading: "其他电话", text: enumerated(further) }] : []
  const own = updateKept(before?.keptColumns ?? [], joinKept(kept, numbers))
  const { keptColumns: _, ...stored } = before ?? {
    keptColumns: [],
    personId: person?.id ?? "",
    name,
    licence: firstLicence,
    licenceUntil: "",
    hired: vehicle?.hired ?? false,
    retired: false,
  }
  const old = { ...stored, phone: person?.phone ?? "" }
  const write: DriverWrite = { ...old, ...values, keptColumns: own.kept }
  return { write, before, changes: before ? [...changesTo(old, values), ...own.changes] : [] }
}

/** The drivers, and those of the directory who share no driver's name and have no other number than the file gives. */
function candidatesOf(rows: readonly FleetRow[], { drivers, persons }: FleetSituation): PersonNames<Candidate> {
  const phones = new Map(rows.map(({ values }) => [nameKey(values.driver ?? ""), mainPhone(values.phone)]))
  const driving = new Set(drivers.map(({ name }) => nameKey(name)))
  const others = persons.filter(
    ({ name, phone }) =>
      !driving.has(nameKey(name)) && (phone === "" || (phones.get(nameKey(name)) ?? phone) === phone),
  )
  const own = drivers.map((driver) => ({ ...offeredDriver(driver, persons), driver }))
  return new PersonNames<Candidate>([...own, ...others], [], true)
}

const SCRAPPED = { key: "car_scrapped", code: "car_scrapped", options: plainOptions(READ, SKIP), assumed: SKIP }

function takePhoneBeside(row: FleetRow): void {
  const written = phoneBeside(writtenIn(row, "driver"))
  if (written === undefined) return
  const read = normalisePhone(written)
  if ("problem" in read) row.note("driver", read.problem, "warning", { value: written })
  else row.values.phone = [...new Set([...(row.values.phone ?? []), read.phone])]
  if ("phone" in read && isDoubtfulPhone(read.phone))
    row.note("driver", "phone_doubtful", "warning", { value: read.phone })
  row.show("phone", row.values.phone ?? [])
}

/** Whether the row's vehicle, as the file gives it or as it is stored, needs more than the licence for a small car. */
function isBus({ values }: FleetRow, garage: Garage): boolean {
  const { plate = "", vehicle = plate, passengers, capacity, seats } = values
  const known = garage.byPlate.get(plainKey(plate || vehicle)) ?? garage.byName.get(plainKey(vehicle))
  const most = passengers ?? (capacity ? capacity - 1 : seats) ?? 0
  return licenceFor(most) !== "C1" || !mayDrive("C1", known?.licence ?? "C1")
}

const OF_DRIVER = ["phone", "licence", "licenceUntil"] as const
const OF_VEHICLE = [
  "kind",
  "passengers",
  "seats",
  "capacity",
  "odometer",
  "onCall",
  "inspectionUntil",
  "insuranceUntil",
] as const

/** Names what a row says of a driver or a vehicle that it does not have. */
function noteWithoutOwner(row: FleetRow, owner: "driver" | "vehicle"): void {
  for (const field of owner === "driver" ? OF_DRIVER : OF_VEHICLE)
    if (row.values[field] && !isMergedWithAbove(row, field)) row.note(field, "car_without_owner", "warning", { owner })
}

/** What a row without a vehicle of its own keeps with its driver. Cells that are merged with a car above belong to that. */
function keptOfDriver(row: FleetRow, isFurther: boolean): KeptColumns {
  const { note } = row.values
  const merged = isFurther ? [...row.line.merged].map((at) => row.source.columns[at]?.heading) : []
  const own = row.kept.filter(({ heading }) => !merged.includes(heading))
  return note && !(isFurther && isMergedWithAbove(row, "note")) ? joinKept(own, [{ heading: "备注", text: note }]) : own
}

/** Settles a list of vehicles with their drivers, or of drivers alone. Vehicles are known by plate or name, and drivers by name. */
export function planVehicles(rows: readonly FleetRow[], situation: FleetSituation): Judged<FleetWrite[]> {
  const by = (field: "plate" | "name"): Garage["byName"] =>
    new Map(situation.vehicles.filter((each) => each[field] !== "").map((each) => [plainKey(each[field]), each]))
  const garage = { byPlate: by("plate"), byName: by("name") }
  for (const row of rows) takePhoneBeside(row)
  shareLicences(rows)
  const ofBuses = new Set(rows.filter((row) => isBus(row, garage)).map(driverKey))
  const names = candidatesOf(rows, situation)
  let lastVehicle: VehicleInput | undefined
  const writes: FleetWrite[] = []
  const firstRows = new Map<string, number>()
  for (const row of rows) {
    const { note = "", driver: named } = row.values
    // Beside a merged plate stands a further driver of the car above.
    const isFurther = named !== undefined && (isMergedWithAbove(row, "plate") || isMergedWithAbove(row, "vehicle"))
    const vehicle = isFurther ? null : vehicleOf(row, garage, row.kept)
    if (vehicle?.write.vehicleId === "" && isScrapped(note) && row.ask("note", SCRAPPED, note) === SKIP) {
      row.note(null, "row_gone", "warning", { value: note.slice(0, 40) })
      row.settle("skipped")
      continue
    }
    const kept = vehicle ? [] : keptOfDriver(row, isFurther)
    const driver = driverOf(row, names, vehicle?.write ?? null, kept, ofBuses.has(driverKey(row)))
    if (!isFurther) lastVehicle = vehicle?.write
    if (row.isStopped) continue
    if (!driver || !vehicle) noteWithoutOwner(row, driver ? "vehicle" : "driver")
    if (driver && lastVehicle) noteLicence(row, driver.write, lastVehicle)
    const keys = vehicle
      ? [vehicle.write.name, vehicle.write.plate].filter(Boolean).map(plainKey)
      : [`driver ${driver?.write.name} ${driver?.write.phone}`]
    const first = keys.map((key) => firstRows.get(key)).find(Boolean)
    if (first) {
      row.note(null, "car_row_twice", "error", { row: first })
      continue
    }
    for (const key of keys) firstRows.set(key, row.number)
    const isNew = vehicle ? vehicle.write.vehicleId === "" : !driver?.before
    const changes: Change[] = [...(vehicle?.changes ?? []), ...(driver?.changes ?? [])]
    const isVacated = !driver && vehicle?.write.driverId !== "" && saysNoDriver(row)
    if (vehicle && !isNew && (driver ? driver.before?.id !== vehicle.write.driverId : isVacated)) {
      const from = situation.drivers.find(({ id }) => id === vehicle.write.driverId)?.name ?? ""
      changes.push({ label: { word: "carAccounts.columns.driver" }, from, to: driver?.write.name ?? "" })
      if (isVacated) vehicle.write.driverId = ""
    }
    if (isNew || changes.length > 0) writes.push({ vehicle: vehicle?.write ?? null, driver: driver?.write ?? null })
    row.settle(isNew ? "create" : changes.length > 0 ? "update" : "unchanged", changes)
  }
  return { writes, notes: [] }
}
