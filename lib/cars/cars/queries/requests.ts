import { z } from "zod"
import type { Prisma } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { rideProgress } from "../rules/progress"
import { legsOf, ticketOf } from "../rules/rides"
import { type CarRequest, LEGS, type Leg, type Payer, REQUEST_SHAPES, REQUEST_STATES } from "../schema/request"
import { type Progress, TRIP_STATES, type TripState } from "../schema/trip"
import { ticksOf } from "./trips"
import { resolveOpenPayers } from "./usual-payer"

const shapeOf = z.enum(REQUEST_SHAPES)
const stateOf = z.enum(REQUEST_STATES)

/** Requests, earliest first. The caller checks the right. */
export async function requestsOf(tx: Tx, where: Prisma.CarRequestWhereInput): Promise<CarRequest[]> {
  const rows = await tx.carRequest.findMany({
    where,
    omit: { createdAt: true, keptLeaveKeys: true, warnedMoves: true },
    include: {
      riders: { select: { personId: true, person: { select: { name: true } } }, orderBy: { position: "asc" } },
      payerPerson: { select: { name: true } },
      payerUnit: { select: { name: true } },
      payerEvent: { select: { shortTitle: true } },
    },
    orderBy: [{ at: "asc" }, { id: "asc" }],
  })
  const requests: CarRequest[] = rows.map(
    ({ payerPersonId, payerUnitId, payerEventId, payerPerson, payerUnit, payerEvent, ...row }) => {
      const id = payerPersonId ?? payerUnitId ?? payerEventId
      const kind: Payer["kind"] = payerPersonId ? "person" : payerUnitId ? "unit" : "event"
      return {
        ...row,
        shape: shapeOf.parse(row.shape),
        state: stateOf.parse(row.state),
        at: toMinutes(row.at),
        backAt: row.backAt && toMinutes(row.backAt),
        riderIds: row.riders.map(({ personId }) => personId),
        riders: row.riders.map(({ personId, person }) => ({ personId, name: person.name })),
        payer: id === null ? null : { kind, id },
        payerName: payerPerson?.name ?? payerUnit?.name ?? payerEvent?.shortTitle ?? "",
      }
    },
  )
  return resolveOpenPayers(tx, requests)
}

/** One way of a request that has a car. Instants are minutes since the epoch. */
type ServedRide = {
  readonly leg: Leg
  readonly tripId: string
  readonly ticket: string
  readonly state: TripState
  readonly vehicleId: string
  readonly vehicleName: string
  readonly plate: string
  readonly driverName: string
  readonly driverPhone: string
  readonly pickUpAt: number
  readonly dropOffAt: number
  readonly progress: Progress
  /** The same by its ticks alone, whatever the end of its trip implies. */
  readonly ticked: Progress
}

/** `served`: every way that it asks for has a car. */
export type ServedRequest = CarRequest & {
  readonly fromName: string
  readonly toName: string
  readonly rides: readonly ServedRide[]
  readonly served: boolean
}

/** Requests with their places and the cars that they have. The caller checks the right, also for the driver's phone. */
export async function servedRequests(tx: Tx, where: Prisma.CarRequestWhereInput): Promise<ServedRequest[]> {
  const requests = await requestsOf(tx, where)
  if (requests.length === 0) return []
  const stops = await tx.tripStop.findMany({
    where: { requestId: { in: requests.map(({ id }) => id) }, brokenOff: false, trip: { state: { not: "CANCELLED" } } },
    include: {
      trip: {
        include: {
          ticks: true,
          vehicle: true,
          driver: { select: { person: { select: { name: true, phone: true } } } },
        },
      },
    },
    orderBy: { position: "asc" },
  })
  const places = await tx.place.findMany({
    where: { id: { in: requests.flatMap(({ fromId, toId }) => [fromId, toId]) } },
  })
  const names = new Map(places.map(({ id, name }) => [id, name]))
  return requests.map((request) => {
    const rides = LEGS.flatMap((leg): ServedRide[] => {
      const [pickUp, dropOff] = stops.filter((stop) => stop.requestId === request.id && stop.leg === leg)
      if (!pickUp || !dropOff) return []
      const { trip } = pickUp
      const state = z.enum(TRIP_STATES).parse(trip.state)
      return [
        {
          leg,
          tripId: trip.id,
          ticket: ticketOf(trip),
          state,
          progress: rideProgress({ state, ticks: ticksOf(trip.ticks) }, { requestId: request.id, leg }),
          ticked: rideProgress({ state: "UNDER_WAY", ticks: ticksOf(trip.ticks) }, { requestId: request.id, leg }),
          vehicleId: trip.vehicleId,
          vehicleName: trip.vehicle.name,
          plate: trip.vehicle.plate,
          driverName: trip.driver?.person.name ?? "",
          driverPhone: trip.driver?.person.phone ?? "",
          pickUpAt: toMinutes(pickUp.at),
          dropOffAt: toMinutes(dropOff.at),
        },
      ]
    })
    const fromName = names.get(request.fromId) ?? ""
    const toName = names.get(request.toId) ?? ""
    return { ...request, fromName, toName, rides, served: rides.length === legsOf(request).length }
  })
}

/** The requests that a noun has made under these keys, or under any, unless they are cancelled. */
export const requestsOfOrigin = (tx: Tx, kind: string, keys?: readonly string[]): Promise<ServedRequest[]> =>
  servedRequests(tx, { originKind: kind, originKey: keys && { in: [...keys] }, state: { not: "CANCELLED" } })
