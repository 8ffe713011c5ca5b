import { z } from "zod"
import { travelBetween } from "@/lib/cars/cars/queries/fleet"
import { holdsIn } from "@/lib/cars/cars/queries/plan"
import { requestsOf } from "@/lib/cars/cars/queries/requests"
import { tripsOf } from "@/lib/cars/cars/queries/trips"
import { failureNote } from "@/lib/cars/cars/rules/breakdown"
import { onwardFrom, placesOf } from "@/lib/cars/cars/rules/onward"
import { tickOf } from "@/lib/cars/cars/rules/passed"
import { dayIn, headsOf, pickUpsOf, stopsOf, whoOf } from "@/lib/cars/cars/rules/rides"
import { driveIn, minutesAlong } from "@/lib/cars/cars/rules/roads"
import { VEHICLE_KINDS } from "@/lib/cars/cars/schema/fleet"
import type { CarRequest } from "@/lib/cars/cars/schema/request"
import type { Handover, Stop, Trip } from "@/lib/cars/cars/schema/trip"
import type { Travel } from "@/lib/cars/dispatch/schema"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import type { Prisma, TripRecord } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Interval, interval, toMinutes, uncovered } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { untimedOf } from "../rules/late-taps"
import { openDoubts } from "../rules/readings"
import { minutesWaited } from "../rules/waiting"
import { THE_OFFICE } from "../schema/money"
import { type SheetRide, type TripSheet, tripChanges } from "../schema/register"
import { entriesOf } from "./entries"
import { veteransPlaces } from "./homes"
import { readingsOf } from "./readings"

const kindOf = z.enum(VEHICLE_KINDS)

function byId<Row extends { id: string }>(rows: readonly Row[]): (id: string) => Row {
  const known = new Map(rows.map((row) => [row.id, row]))
  return (id) => {
    const row = known.get(id)
    if (!row) throw new Error(`A trip refers to ${id}, which was not read.`)
    return row
  }
}

/** From setting the riders down until they start back, less the drives along with them; null unless the car waits for them. */
function waitOf({ stops }: Trip, request: CarRequest, travel: Travel): Interval | null {
  const own = request.shape === "WAIT" ? stops.filter(({ requestId }) => requestId === request.id) : []
  const down = own.find(({ leg, kind }) => leg === "OUT" && kind === "DROP_OFF")
  const back = own.find(({ leg, kind }) => leg === "BACK" && kind === "PICK_UP")
  return down && back ? interval(down.at + minutesAlong({ travel }, request, down), back.at) : null
}

const withoutKept = ({ keptColumns: _, ...record }: TripRecord): TripSheet["record"] => record

const minutesOf = (spans: readonly Interval[]): number => spans.reduce((sum, { from, to }) => sum + to - from, 0)

/** The direct way of each leg that a trip serves. Of a ride that was broken off, only the part on this trip counts. */
function metresRidden(trip: Trip, request: CarRequest, travel: Travel, resumes: (stop: Stop) => boolean): number {
  const between = (fromId: string, toId: string): number => driveIn({ travel }, fromId, toId)?.metres ?? 0
  return pickUpsOf(trip)
    .filter(({ requestId }) => requestId === request.id)
    .map((stop) =>
      // No metres at all would read as an unknown distance.
      stop.brokenOff || resumes(stop)
        ? Math.max(1, between(stop.placeId, stopsOf(trip, stop)?.dropOff.placeId ?? ""))
        : between(request.fromId, request.toId),
    )
    .reduce((sum, metres) => sum + metres, 0)
}

function rideOf(
  request: CarRequest,
  metres: number,
  wait: Interval | null,
  phones: ReadonlyMap<string, string>,
): SheetRide {
  return {
    ...pick(request, ["contact", "purpose", "holidayReason", "approvedByName", "selfApproved"]),
    ...pick(request, ["askedById", "riderIds", "originKind", "originKey"]),
    requestId: request.id,
    who: whoOf(request),
    heads: headsOf(request),
    escort: request.escort === true,
    riders: request.riders.map(({ personId, name }) => ({ name, phone: phones.get(personId) ?? "" })),
    payer: request.payer ? { ...request.payer, name: request.payerName } : THE_OFFICE,
    metres,
    waitingMinutes: wait ? minutesOf([wait]) : 0,
  }
}

/** Trips with all that is known of them, earliest first. The caller checks the right, also for phones and addresses. */
export async function sheetsOf(tx: Tx, where: Prisma.TripWhereInput): Promise<TripSheet[]> {
  const trips = await tripsOf(tx, where)
  if (trips.length === 0) return []
  const office = await officeSettingsOf(tx)
  const onTrips = { stops: { some: { trip: where } } }
  const ridden = await requestsOf(tx, onTrips)
  // Drives only weigh the shares of those who rode together, and shorten the wait of a car that went along.
  const shared = trips.filter(({ stops }) => stops.some(({ requestId }) => requestId !== stops[0]?.requestId))
  const travel = await travelBetween(tx, [
    ...new Set([
      ...shared.flatMap(({ stops }) => stops.map(({ placeId }) => placeId)),
      ...ridden.filter(({ onwardIds }) => onwardIds?.length).flatMap(placesOf),
    ]),
  ])
  const requestOf = byId(ridden)
  const homes = await veteransPlaces(tx, ridden)
  const passed = { id: { in: ridden.flatMap(({ onwardIds = [] }) => onwardIds) } }
  const places = await tx.place.findMany({ where: { OR: [onTrips, passed] } })
  const placeOf = byId(places)
  const vehicleOf = byId(await tx.vehicle.findMany())
  const driverOf = byId(
    await tx.driver.findMany({ select: { id: true, person: { select: { name: true, phone: true } } } }),
  )
  const riders = await tx.carRider.findMany({
    where: { request: onTrips },
    select: { personId: true, person: { select: { phone: true } } },
  })
  const phones = new Map(riders.map(({ personId, person }) => [personId, person.phone]))
  const breaks = await tx.tripStop.findMany({
    where: { brokenOff: true, kind: "DROP_OFF", request: onTrips, trip: { state: { not: "CANCELLED" } } },
    include: { trip: { select: { vehicleId: true, driverId: true } } },
  })
  const failures = breaks.map(({ at }) => ({ from: toMinutes(at), to: toMinutes(at) + 1 }))
  const holds = failures.length > 0 ? await holdsIn(tx, failures) : []
  const handoverAt = ({ trip, at }: (typeof breaks)[number]): Handover => ({
    ...(trip.driverId ? driverOf(trip.driverId).person : { name: "", phone: "" }),
    note: failureNote(holds, trip.vehicleId, toMinutes(at)),
  })
  const ofTrips = <Row extends { tripId: string | null }>(rows: readonly Row[]) =>
    groupedBy(rows, ({ tripId }) => tripId)
  const records = ofTrips(await tx.tripRecord.findMany({ where: { trip: where } }))
  const taps = ofTrips(await tx.driverReport.findMany({ where: { trip: where, kind: { in: ["out", "in"] } } }))
  const readings = ofTrips(await readingsOf(tx, { ids: trips.map(({ id }) => id) }))
  const entries = ofTrips(await entriesOf(tx, { trip: where }))
  const corrections = ofTrips(
    await tx.tripCorrection.findMany({
      where: { trip: where },
      omit: { transactionId: true },
      orderBy: [{ at: "asc" }, { id: "asc" }],
    }),
  )
  return trips.map((trip) => {
    const requests = [...new Set(trip.stops.map(({ requestId }) => requestId))].map(requestOf)
    const breakBefore = ({ requestId, leg, kind, placeId }: Stop) =>
      breaks.find(
        (end) =>
          kind === "PICK_UP" &&
          end.tripId !== trip.id &&
          end.requestId === requestId &&
          end.leg === leg &&
          end.placeId === placeId,
      )
    const resumes = (stop: Stop): boolean => breakBefore(stop) !== undefined
    const waits = requests.flatMap((request) => waitOf(trip, request, travel) ?? [])
    const plannedWait = waits.length > 0 ? minutesOf([trip]) - minutesOf(uncovered(trip, waits)) : 0
    const vehicle = vehicleOf(trip.vehicleId)
    const [stored] = records.get(trip.id) ?? []
    const untimed = stored ? untimedOf(trip, stored, taps.get(trip.id) ?? [], office.zone) : []
    const [reading] = readings.get(trip.id) ?? []
    return {
      ...pick(trip, ["id", "ticket", "state", "revision", "from", "to"]),
      day: dayIn(office, trip.from),
      plannedMetres: trip.metres,
      waitingMinutes: untimed.length > 0 ? plannedWait : minutesWaited(trip, plannedWait, stored, office.zone),
      vehicle: { ...pick(vehicle, ["id", "name", "plate", "hired"]), kind: kindOf.parse(vehicle.kind) },
      driver: trip.driverId ? { id: trip.driverId, ...driverOf(trip.driverId).person } : null,
      stops: trip.stops.map((stop) => {
        const { name, address } = placeOf(stop.placeId)
        const request = requestOf(stop.requestId)
        const broken = breakBefore(stop)
        const needs = pick(request, ["wheelchair", "escort", "doorMinutes"])
        const onward = onwardFrom(request, stop).flatMap((placeId) =>
          places.filter(({ id }) => id === placeId).map(({ name: place }) => ({ placeId, place })),
        )
        return {
          ...stop,
          ...(onward.length > 0 && { onward }),
          place: name,
          address,
          atHouse: stop.placeId === homes.get(request.id),
          who: whoOf(request),
          needs,
          ticked: tickOf(trip, stop) !== null,
          ...(broken && { resumes: true, handover: handoverAt(broken) }),
        }
      }),
      rides: requests.map((request) =>
        rideOf(request, metresRidden(trip, request, travel, resumes), waitOf(trip, request, travel), phones),
      ),
      record: stored ? withoutKept(stored) : null,
      untimed,
      keptColumns: keptColumns.parse(stored?.keptColumns),
      lastKm: reading?.lastKm ?? null,
      doubts: reading ? openDoubts(reading) : [],
      entries: entries.get(trip.id) ?? [],
      corrections: (corrections.get(trip.id) ?? []).map((row) => ({ ...row, changes: tripChanges.parse(row.changes) })),
    }
  })
}

export const sheetOf = async (tx: Tx, tripId: string): Promise<TripSheet | undefined> =>
  (await sheetsOf(tx, { id: tripId }))[0]
