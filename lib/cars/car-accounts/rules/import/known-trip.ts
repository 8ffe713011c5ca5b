import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { clockText, DAY } from "@/lib/kernel/day-minutes"
import { enumerated } from "@/lib/kernel/listed"
import { dayOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import { payerKey } from "../../schema/money"
import type { PastTrip, TripSheet } from "../../schema/register"
import { costOf } from "../entries"
import { routeOf } from "../phone"
import { hasTimes, metresDriven, purposeOf, whoRides } from "../sheet"
import { namesIn, OWN_PAYERS, plainKey, saysNoDriver, THE_OFFICE_WORDS } from "./common"
import type { RouteReader } from "./route"
import { type Clock, lastDayNamed, type TripRow, type VehicleNames } from "./trips-list"

export type Parties = Pick<PastTrip, "driverId" | "riderIds" | "groupName" | "payer">

/** `parties`: whom the row's names mean. A row that is known by its slip is compared by the names themselves. */
type RowReading = Readonly<{ zone: Zone; vehicles: VehicleNames; routes: RouteReader; clock: Clock; parties?: Parties }>
/** A field, whether the row says something else of it, and what is stored. */
type Compared = readonly [field: keyof TripRow["values"], differs: boolean, stored: string | number | null | undefined]

const keysOf = (names: readonly string[]): string =>
  [...new Set(names.flatMap(namesIn).map((name) => plainKey(splitAnnotation(name).name)))].sort().join()
const areSame = (written: readonly string[], stored: readonly string[]): boolean => keysOf(written) === keysOf(stored)

function isPayer(name: string, { rides }: TripSheet, parties?: Parties): boolean {
  return rides.every(({ payer, riderIds }) => {
    if (OWN_PAYERS.test(name)) return riderIds.length === 0 ? payer.kind === "office" : riderIds.includes(payer.id)
    if (parties && parties.payer !== "riders") return payerKey(parties.payer) === payerKey(payer)
    return payer.kind === "office" ? THE_OFFICE_WORDS.test(name) : areSame([name], [payer.name])
  })
}

function peopleCompared(row: TripRow, trip: TripSheet, { vehicles, parties }: RowReading): Compared[] {
  const { vehicle = [], driver, riders, purpose, payer } = row.values
  const isDriver = parties ? parties.driverId === trip.driver?.id : areSame([driver ?? ""], [trip.driver?.name ?? ""])
  const riderIds = trip.rides.flatMap((ride) => ride.riderIds)
  const guests = trip.rides.flatMap(({ who, riderIds: { length } }) => who.split("、").slice(length))
  const areRiders = parties
    ? areSame(parties.riderIds, riderIds) && areSame([parties.groupName], guests)
    : areSame(riders ?? [], [whoRides(trip)])
  const payers = enumerated([...new Set(trip.rides.map((ride) => ride.payer.name || "机关"))])
  return [
    [
      "vehicle",
      vehicle.length > 0 && !vehicle.some((name) => vehicles.named(name)?.id === trip.vehicle.id),
      trip.vehicle.name,
    ],
    ["driver", driver === undefined ? saysNoDriver(row) && trip.driver !== null : !isDriver, trip.driver?.name],
    ["riders", riders !== undefined && !areRiders, whoRides(trip)],
    ["purpose", purpose !== undefined && plainKey(purpose) !== plainKey(purposeOf(trip)), purposeOf(trip)],
    ["payer", payer !== undefined && !isPayer(payer, trip, parties), payers],
  ]
}

function placesCompared(row: TripRow, trip: TripSheet, { routes }: RowReading): Compared[] {
  const { route, to: goal, from: start } = row.values
  if (route === routeOf(trip) && goal === undefined && start === undefined) return []
  const { from, to } = routes.written(row)
  const placesOf = (wanted: string): string[] => [
    ...new Set(trip.stops.filter(({ kind, leg }) => kind === wanted && leg === "OUT").map(({ place }) => place)),
  ]
  const starts = placesOf("PICK_UP")
  const goals = placesOf("DROP_OFF")
  const keys = (names: readonly string[]): string => names.flatMap(namesIn).map(plainKey).sort().join()
  return [
    ["from", from !== undefined && !starts.includes(from), enumerated(starts)],
    ["to", to !== undefined && keys([to]) !== keys(goals), enumerated(goals)],
  ]
}

function recordCompared(row: TripRow, trip: TripSheet, { zone, clock: { from, to, lacks } }: RowReading): Compared[] {
  const { outKm, inKm, km, fare, extra } = row.values
  const { record } = trip
  const [outAt, inAt] = [record?.outAt, record?.inAt].map((at) => (at && hasTimes(trip, zone) ? timeOf(at, zone) : ""))
  const inDay = record?.inAt && dayOf(record.inAt, zone)
  const lastDay = lastDayNamed(row)
  const metres = metresDriven(trip)
  const hasReadings = outKm !== undefined && inKm !== undefined
  // A single reading is not stored, and a distance beside two may be rounded.
  const isRead = hasReadings || record?.statedMetres === null
  const isDriven = metres !== null && Math.abs((km ?? 0) * 1000 - metres) <= (hasReadings ? 1000 : 1)
  const extraFen = record?.extraFen ?? 0
  const fareFen = record?.statedFen ?? costOf(trip.entries) - extraFen
  return [
    ["outAt", (lacks === null || lacks === "car_no_return") && clockText(from % DAY) !== outAt, outAt],
    ["inDay", lastDay !== undefined && lastDay !== inDay, inDay],
    ["inAt", (lacks === null || lacks === "car_no_start") && clockText(to % DAY) !== inAt, inAt],
    ["outKm", isRead && outKm !== undefined && outKm !== record?.outKm, record?.outKm],
    ["inKm", isRead && inKm !== undefined && inKm !== record?.inKm, record?.inKm],
    ["km", km !== undefined && !isDriven, metres && metres / 1000],
    ["fare", fare !== undefined && fare !== fareFen, fareFen / 100],
    ["extra", extra !== undefined && extra !== extraFen, extraFen / 100],
  ]
}

/** A correction cannot change these. */
const FIXED: readonly string[] = ["riders", "from", "to"]

/** Warns of each value of the row that is not the stored one, and says where to correct it. Returns whether there is any. */
export function noteDifferences(row: TripRow, trip: TripSheet, reading: RowReading): boolean {
  const differing = [peopleCompared, placesCompared, recordCompared]
    .flatMap((compare) => compare(row, trip, reading))
    .filter(([, differs]) => differs)
  if (differing.length === 0) return false
  for (const [field, , stored] of differing) {
    const value = String(stored ?? "")
    row.note(field, value === "" ? "car_recorded_blank" : "car_recorded_as", "warning", { value })
  }
  const isFixed = differing.some(([field]) => FIXED.includes(field))
  const advice = trip.state !== "DONE" ? "car_recorded_open" : isFixed ? "car_recorded_fixed" : "car_recorded_otherwise"
  row.note(null, advice, "warning", { slip: String(trip.ticket !== "") })
  return true
}
