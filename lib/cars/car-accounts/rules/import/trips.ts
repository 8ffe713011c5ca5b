import { createHash } from "node:crypto"
import type { Driver } from "@/lib/cars/cars/schema/fleet"
import { MOST_RIDERS } from "@/lib/cars/cars/schema/request"
import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Judged } from "@/lib/core/imports/rules/judge"
import { updateKept } from "@/lib/core/imports/rules/kept"
import { type KnownPerson, PersonNames } from "@/lib/core/imports/rules/persons"
import { isMergedWithAbove } from "@/lib/core/imports/rules/row"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { normalisePhone } from "@/lib/core/names/rules/phone"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { enumerated } from "@/lib/kernel/listed"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf, type Zone } from "@/lib/kernel/zoned"
import { type NamedPayer, THE_OFFICE } from "../../schema/money"
import type { PastTrip, RecordValues, TripSheet } from "../../schema/register"
import { MOST_PRICE_FEN } from "../price"
import { MOST_TRIP_KM } from "../readings"
import { OWN_PAYERS, offeredDriver, plainKey, THE_OFFICE_WORDS } from "./common"
import { noteDifferences, type Parties } from "./known-trip"
import { placesByName } from "./places"
import { RouteReader } from "./route"
import { type Clock, DRIVER_PHONE, lastDayNamed, MORNING, TRIPS, type TripContext, type TripRow } from "./trips-list"

type TripsSituation = Pick<TripContext, "vehicles" | "today"> &
  Readonly<{
    zone: Zone
    baseName: string | null
    drivers: readonly (Pick<Driver, "id" | "personId" | "name"> & { readonly phone: string })[]
    places: Parameters<typeof placesByName>[0]
    /** Those of the directory whom the file names. */
    persons: readonly KnownPerson[]
    payers: readonly NamedPayer[]
    /** Those of the file's days, unless they were entered afterwards and cancelled. */
    trips: readonly TripSheet[]
  }>

/** A known trip changes only by a correction, so a file renews nothing but its kept columns. */
export type TripWrites = Readonly<{ trips: PastTrip[]; updates: { tripId: string; keptColumns: KeptColumns }[] }>

const DAY_PARTS = {
  key: "car_day_parts",
  code: "car_day_parts",
  options: plainOptions("wholePart", "startOnly"),
  assumed: "wholePart",
}

/** The minutes at which a trip begins and ends. What the row does not say by the clock is stated. See `hasTimes` for a row that says none. */
function clockOf(row: TripRow): Clock {
  const { day: dated, outAt: out, inAt: back } = row.values
  const start = out?.from === undefined ? dated : out
  const from = start?.from ?? MORNING
  const until = back?.from === undefined ? start?.until : back.until
  const isWhole = (start?.until ?? back?.until) !== undefined && row.ask("outAt", DAY_PARTS) === "wholePart"
  const to = (isWhole ? until : undefined) ?? back?.from ?? out?.to ?? dated?.to
  if (start?.from === undefined && to === undefined) return { from: 0, to: 0, lacks: "car_no_time" }
  if (to === undefined) return { from, to: from, lacks: "car_no_return" }
  const lacks = start?.from === undefined ? "car_no_start" : null
  if (lacks || isWhole) row.show("outAt", [`${clockText(from)}–${clockText(to % DAY)}`])
  return { from, to, lacks }
}

function timesOf(
  row: TripRow,
  { from, to }: Clock,
  { zone, today }: TripsSituation,
): { outAt: Date; inAt: Date } | undefined {
  const dated = row.need("day")
  if (!dated) return undefined
  const { outAt: out } = row.values
  if ((out?.firstDay ?? dated.day) !== dated.day) return row.note("outAt", "car_days_differ", "error")
  const named = lastDayNamed(row)
  if (to < from && !named) row.note("inAt", "next_day", "warning", { value: clockText(to) })
  const lastDay = named ?? dayAfter(dated.day, to < from ? 1 : 0)
  if (named && named > today) return row.note("inAt", "day_ahead", "error", { value: named })
  const instant = (day: string, minute: number): Date | null =>
    instantOf(dayAfter(day, Math.floor(minute / DAY)), clockText(minute % DAY), zone)
  const outAt = instant(dated.day, from)
  const inAt = instant(lastDay, named ? to % DAY : to)
  if (!outAt || !inAt) return row.note(null, "time_missing", "error")
  return inAt < outAt ? row.note("inAt", "ends_before_start", "error") : { outAt, inAt }
}

/** A fare or a distance that is merged with the row above has been counted there. */
function measuresOf(row: TripRow): Omit<RecordValues, "outAt" | "inAt"> | undefined {
  const { outKm, inKm } = row.values
  const { fare = isMergedWithAbove(row, "fare") ? 0 : null, km, extra = 0 } = row.values
  if (extra > MOST_PRICE_FEN) row.note("extra", "amount_unreadable", "error", { value: extra / 100 })
  if (row.isStopped) return undefined
  const amounts = { statedFen: fare, extraFen: extra }
  if (outKm === undefined || inKm === undefined) {
    if (km === undefined && !isMergedWithAbove(row, "km")) return row.note(null, "car_distance_missing", "error")
    if (outKm !== undefined || inKm !== undefined) row.note("km", "car_one_reading", "warning")
    return { ...amounts, outKm: null, inKm: null, statedMetres: Math.round((km ?? 0) * 1000) }
  }
  const driven = inKm - outKm
  if (driven < 0) return row.note("inKm", "car_in_lower", "error", { outKm, inKm })
  if (driven > MOST_TRIP_KM)
    return row.note("inKm", "number_outside", "error", { value: driven, least: 0, most: MOST_TRIP_KM })
  if (km !== undefined && Math.abs(driven - km) > 1) row.note("km", "car_distance_differs", "warning", { km: driven })
  return { ...amounts, outKm, inKm, statedMetres: null }
}

type Names = Readonly<Record<"riders" | "drivers", PersonNames<KnownPerson>>>

/** Among namesakes, one who has an account is meant. */
function namesOf({ persons, payers, drivers }: TripsSituation): Names {
  const paying = new Set(payers.map(({ id }) => id))
  const taken = new Set(persons.filter(({ id }) => paying.has(id)).map(({ name }) => nameKey(name)))
  const riders = persons.filter(({ id, name }) => paying.has(id) || !taken.has(nameKey(name)))
  const driving = drivers.map((driver) => ({ ...offeredDriver(driver, persons), id: driver.id }))
  return { riders: new PersonNames(riders, [], true), drivers: new PersonNames(driving, [], true) }
}

function payerOf(row: TripRow, { riders }: Names, payers: readonly NamedPayer[]): PastTrip["payer"] | undefined {
  const { payer: name } = row.values
  if (name === undefined || OWN_PAYERS.test(name)) return "riders"
  const named = payers.find((payer) => payer.kind !== "person" && plainKey(payer.name) === plainKey(name))
  if (named || THE_OFFICE_WORDS.test(name)) return named ?? THE_OFFICE
  const person = riders.find(row, "payer", { name })
  if (person === null) row.note("payer", "car_payer_unknown", "error", { value: name })
  return person ? { kind: "person", id: person.id } : undefined
}

/** Riders whom the directory does not have stay as words. */
function ridersOf(row: TripRow, { riders }: Names): Pick<PastTrip, "riderIds" | "groupName"> {
  const found = (row.values.riders ?? []).map((name) => ({ name, person: riders.find(row, "riders", { name }) }))
  const guests = found.filter(({ person }) => person === null).map(({ name }) => name)
  const riderIds = [...new Set(found.flatMap(({ person }) => person?.id ?? []))]
  if (guests.length > 0) row.note("riders", "car_riders_as_words", "warning", { names: { list: guests } })
  const groupName = enumerated(guests)
  if (groupName.length > 40 || riderIds.length > MOST_RIDERS) row.note("riders", "too_long", "error", { limit: 40 })
  return { riderIds, groupName }
}

function carOf(
  row: TripRow,
  { drivers }: Names,
  { vehicles }: TripsSituation,
): Pick<PastTrip, "vehicleId" | "driverId"> | undefined {
  const written = row.need("vehicle") ?? []
  const [vehicle, other] = new Set(written.flatMap((text) => vehicles.named(text) ?? []))
  const { driver: name } = row.values
  const beside = normalisePhone(row.kept.find(({ heading }) => heading === DRIVER_PHONE)?.text ?? "")
  const phone = ("phone" in beside && beside.phone) || undefined
  const driver = name === undefined ? undefined : drivers.find(row, "driver", { name, phone })
  if (driver === null) row.note("driver", "car_driver_unknown", "error", { value: name ?? "" })
  if (other) return row.note("vehicle", "car_plate_of_other", "error", { name: other.name })
  if (!vehicle && written[0]) row.note("vehicle", "car_vehicle_unknown", "error", { value: written[0] })
  return vehicle && { vehicleId: vehicle.id, driverId: driver?.id ?? null }
}

/** What tells a trip from the others of its vehicle and day: its first reading, or else its time and distance. */
const markOf = (
  vehicleId: string,
  day: string,
  record: Pick<RecordValues, "outKm" | "statedMetres">,
  outAt: Date | null,
): string => `${vehicleId} ${day} ${record.outKm ?? `${Math.floor(Number(outAt) / 60_000)} ${record.statedMetres}`}`

/** What a car costs is entered apart from its trips, so such a column is only kept. */
function keptCosts(rows: readonly TripRow[]): Judged<TripWrites>["notes"] {
  const kept = new Set(rows.flatMap((row) => row.kept.map(({ heading }) => heading)))
  const costs = [...kept].filter((heading) => /油|充电|电费|维修|修理|保养|洗车|保险/u.test(heading))
  return costs.length > 0 ? [{ code: "car_costs_kept", data: { headings: enumerated(costs) } }] : []
}

/** Settles a register of finished trips. A row that was imported or recorded before adds nothing, and what it says otherwise is named. */
export function planTrips(rows: readonly TripRow[], situation: TripsSituation): Judged<TripWrites> {
  const { trips } = situation
  const places = placesByName(situation.places)
  const names = namesOf(situation)
  const routes = new RouteReader(rows, situation)
  const tickets = new Map(trips.map((trip) => [`${trip.ticket} ${trip.day}`, trip]))
  const imported = new Map(trips.flatMap((trip) => trip.rides.map(({ originKey }) => [originKey, trip] as const)))
  const recorded = new Map(
    trips.flatMap((trip) => {
      const { record, rides, vehicle, day } = trip
      const isMarked = record && (record.outKm !== null || rides.every(({ originKey }) => originKey === ""))
      return isMarked ? [[markOf(vehicle.id, day, record, record.outAt), trip] as const] : []
    }),
  )
  const firstRows = new Map<string, { row: number; count: number }>()
  const writes: TripWrites = { trips: [], updates: [] }
  const lacking = new Map<string, number>()

  function renew(row: TripRow, trip: TripSheet, clock: Clock, parties?: Parties): undefined {
    const differs = noteDifferences(row, trip, { ...situation, routes, clock, parties })
    const { kept, changes } = updateKept(trip.keptColumns, trip.record ? row.kept : [])
    if (changes.length > 0 && !row.isStopped) writes.updates.push({ tripId: trip.id, keptColumns: kept })
    if (row.isStopped) return undefined
    return row.settle(changes.length > 0 ? "update" : differs ? "skipped" : "unchanged", changes)
  }

  function settle(row: TripRow): undefined {
    const { state = "", ticket, purpose = "", day: { day } = {}, vehicle: [written = ""] = [], outKm } = row.values
    const slip = ticket ? tickets.get(`${ticket} ${day}`) : undefined
    if (TRIPS.isGone?.(state)) {
      row.note(null, "row_gone", "note", { value: state })
      const stored = slip ?? recorded.get(`${situation.vehicles.named(written)?.id} ${day} ${outKm}`)
      if (stored?.state === "DONE") row.note(null, "car_recorded_gone", "warning")
      return row.settle("skipped")
    }
    const clock = clockOf(row)
    if (slip) return renew(row, slip, clock)
    const times = timesOf(row, clock, situation)
    const car = carOf(row, names, situation)
    const riders = ridersOf(row, names)
    const payer = payerOf(row, names, situation.payers)
    const ends = routes.endsOf(row)
    const measures = measuresOf(row)
    if (!day || !car || !payer || !measures || !times || row.isStopped) return undefined
    // The stored keys of rows without a time were made with the morning.
    const outAt = clock.lacks === "car_no_time" ? instantOf(day, clockText(MORNING), situation.zone) : times.outAt
    const mark = markOf(car.vehicleId, day, measures, outAt)
    // Without readings, the same drive may really have been made twice in a day.
    const same = firstRows.get(mark) ?? { row: row.number, count: 0 }
    if (same.count > 0 && measures.outKm !== null) return row.note(null, "car_row_twice", "error", { row: same.row })
    firstRows.set(mark, { ...same, count: same.count + 1 })
    const originKey = createHash("sha256").update(`${mark} ${same.count}`).digest("hex").slice(0, 32)
    // A slip of the office's own books is no number of ours, and is kept.
    if (ticket) row.kept = [{ heading: "原派车单号", text: ticket }, ...row.kept]
    const known = imported.get(originKey) ?? recorded.get(mark)
    if (known) return renew(row, known, clock, { ...car, ...riders, payer })
    const [from = "", to = ""] = ends.map((name) => {
      if (!places.has(plainKey(name))) row.note(null, "car_place_new", "warning", { name })
      const place = places.get(plainKey(name)) ?? { name, otherNames: [] }
      places.set(plainKey(name), place)
      return place.name
    })
    const record = { ...measures, ...times, keptColumns: row.kept }
    writes.trips.push({ ...car, ...riders, payer, from, to, day, purpose, originKey, record })
    if (clock.lacks) lacking.set(clock.lacks, (lacking.get(clock.lacks) ?? 0) + 1)
    return row.settle("create")
  }

  for (const row of rows) settle(row)
  const assumed = [...lacking].map(([code, count]) => ({ code, data: { count } }))
  return { writes, notes: [...assumed, ...keptCosts(rows)] }
}
