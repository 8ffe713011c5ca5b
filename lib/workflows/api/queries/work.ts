import { z } from "zod"
import { mayChangeRequest, maySeeTrips } from "@/lib/cars/cars/policy"
import { placesFor } from "@/lib/cars/cars/queries/choices"
import { carReaderOf } from "@/lib/cars/cars/queries/reader"
import { servedRequests } from "@/lib/cars/cars/queries/requests"
import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { tripsOf } from "@/lib/cars/cars/queries/trips"
import { isAreaOn } from "@/lib/core/office/queries/areas"
import { fromMinutes } from "@/lib/kernel/interval"
import { pick } from "@/lib/kernel/pick"
import { db } from "@/lib/platform/db"
import { POST_ROLE } from "@/lib/session/shifts/schema"
import { mayReadTasks } from "@/lib/session/tasks/policy"
import { during, iso, period } from "../schema/common"
import { carRequestRow, placeRow, shiftFilter, shiftRow, taskFilter, taskRow, tripRow } from "../schema/work"
import { among, collection, inOrderOf } from "./collection"
import { shownEvents } from "./meetings"

const isoOf = (minutes: number): string => fromMinutes(minutes).toISOString()

export const tasks = collection({
  table: "Task",
  path: "/tasks",
  area: "tasks",
  names: ["Task", "Tasks"],
  description: "The tasks of the events that the account may see.",
  row: taskRow,
  filter: taskFilter,
  may: mayReadTasks,
  read: async ({ actor }, slice, filter) => {
    const rows = await db().task.findMany({
      ...slice,
      where: { ...slice.where, ...filter, event: shownEvents(actor) },
      include: { owner: { select: { personId: true } } },
    })
    return rows.map((task) => ({
      ...pick(task, ["id", "eventId", "meetingId", "kind", "title", "standard", "status", "result"]),
      ownerId: task.owner?.personId ?? null,
      dueAt: iso(task.dueAt),
      doneAt: iso(task.doneAt),
    }))
  },
})

export const shifts = collection({
  table: "DutyShift",
  path: "/shifts",
  area: "tasks",
  names: ["Shift", "Shifts"],
  description:
    "The shifts of the events that the account may see: of their rotas, and of their duty rosters unless Duty is switched off. A shift moves with its meeting when the move is published.",
  row: shiftRow,
  filter: shiftFilter,
  may: mayReadTasks,
  read: async ({ actor }, slice, { from, to, ...filter }) => {
    const role = (await isAreaOn("duty")) ? undefined : POST_ROLE
    const person = { select: { personId: true } }
    const rows = await db().dutyShift.findMany({
      ...slice,
      where: { ...slice.where, ...filter, ...during({ from, to }), role, event: shownEvents(actor) },
      include: { holder: person, holders: { select: { participation: person }, orderBy: { participationId: "asc" } } },
    })
    return rows.map((shift) => ({
      ...pick(shift, ["id", "eventId", "meetingId", "post", "place", "instructions", "needed", "cancelled"]),
      role: shiftRow.shape.role.parse(shift.role),
      startsAt: shift.startsAt.toISOString(),
      endsAt: shift.endsAt.toISOString(),
      personIds: [shift.holder, ...shift.holders.map(({ participation }) => participation)]
        .filter((holder) => holder !== null)
        .map(({ personId }) => personId),
    }))
  },
})

export const places = collection({
  table: "Place",
  path: "/places",
  area: "cars",
  names: ["Place", "Places"],
  description:
    "Where cars pick up and set down. Homes are for the dispatcher alone, and a typed destination for those who handle its request.",
  row: placeRow,
  filter: z.object({}),
  may: maySeeTrips,
  read: async ({ actor }, slice) => {
    const where = { AND: [slice.where, among(await placesFor(db(), actor))] }
    return db().place.findMany({ ...slice, where, select: { id: true, name: true } })
  },
})

export const trips = collection({
  table: "Trip",
  path: "/trips",
  area: "cars",
  names: ["Trip", "Trips"],
  description: "The drives of the office's vehicles, with their planned times.",
  row: tripRow,
  filter: period,
  may: maySeeTrips,
  read: async (_, slice, filter) => {
    const heads = await db().trip.findMany({
      ...slice,
      where: { ...slice.where, ...during(filter) },
      select: { id: true, vehicle: { select: { name: true, plate: true } }, driver: { select: { personId: true } } },
    })
    const whole = new Map((await tripsOf(db(), among(heads))).map((trip) => [trip.id, trip]))
    return heads.flatMap(({ id, vehicle, driver }) => {
      const trip = whole.get(id)
      if (!trip) return []
      return {
        ...pick(trip, ["id", "ticket", "state"]),
        startsAt: isoOf(trip.from),
        endsAt: isoOf(trip.to),
        vehicle: vehicle.name,
        plate: vehicle.plate,
        driverId: driver?.personId ?? null,
        stops: trip.stops.map(({ requestId, kind, placeId, at }) => ({
          carRequestId: requestId,
          kind,
          placeId,
          at: isoOf(at),
        })),
      }
    })
  },
})

export const carRequests = collection({
  table: "CarRequest",
  path: "/car-requests",
  area: "cars",
  names: ["CarRequest", "CarRequests"],
  description: "Requests for a car (用车申请), also cancelled ones.",
  row: carRequestRow,
  filter: z.object({}),
  hasExternalIds: true,
  may: maySeeTrips,
  read: async ({ actor, token }, slice) => {
    const ids = await db().carRequest.findMany({ ...slice, select: { id: true } })
    const rule = await carRuleOf(db())
    const { shown } = await carReaderOf(actor)
    return inOrderOf(ids, (await servedRequests(db(), among(ids))).map(shown)).map((request) => ({
      ...pick(request, ["id", "state", "fromId", "toId", "shape", "arrive", "groupName", "groupCount"]),
      ...pick(request, ["purpose", "returnReason", "selfApproved", "revision"]),
      approvedBy: request.approvedByName || null,
      at: isoOf(request.at),
      backAt: request.backAt === null ? null : isoOf(request.backAt),
      riderIds: [...request.riderIds],
      tripIds: [...new Set(request.rides.map(({ tripId }) => tripId))],
      ...(token.privateFields && mayChangeRequest(actor, rule, request) ? { contact: request.contact } : {}),
    }))
  },
})
