import type { z } from "zod"
import { requestsOfOrigin } from "@/lib/cars/cars/queries/requests"
import { hasLeft } from "@/lib/cars/cars/rules/rides"
import type { CarRequest } from "@/lib/cars/cars/schema/request"
import { placeNamed } from "@/lib/cars/cars/store/places"
import { absentRider, cancelRequest, changeRequest, makeRequest } from "@/lib/cars/cars/store/requests"
import type { UserActor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf } from "@/lib/kernel/zoned"
import { lodgeGuest, unlodgeGuest } from "@/lib/logistics/lodging/store/guest"
import { handlerToRing } from "../queries/handler"
import { MOST_VISIT_RIDES, RIDE_ORIGIN, type Visit } from "../schema"
import type { cancelRideInput, visitPersonInput, visitRideInput, visitRoomInput } from "../schema/inputs"
import { inVisit, type OpenVisit } from "./open"

/** As long as the name of a group of riders may be. */
const GROUP_NAME = 40

const ridesOf = ({ tx, event }: OpenVisit) => requestsOfOrigin(tx, RIDE_ORIGIN, [event.id])
const guestsOf = ({ kind, visitors }: Visit): number => (kind === "reception" ? visitors.length : 0)
const guestsIn = (rides: readonly CarRequest[]): number => rides.reduce((sum, { groupCount }) => sum + groupCount, 0)
const wayOf = ({ at, fromId, toId }: Pick<CarRequest, "at" | "fromId" | "toId">): string => `${at} ${fromId} ${toId}`
const groupOf = ({ unit }: Visit, groupCount: number): Pick<CarRequest, "groupName" | "groupCount"> => ({
  groupName: groupCount > 0 ? [...unit].slice(0, GROUP_NAME).join("") : "",
  groupCount,
})

/** Gives a visitor a bed, or another one. They may come the evening before. Refusals: those of `lodgeGuest`, visit_day_outside. */
export const saveVisitRoom = (actor: UserActor, input: z.output<typeof visitRoomInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async (open) => {
    const { participationId, hotel, room, beds, arrivesOn, leavesOn } = input
    if (!open.visit.visitors.some(({ id }) => id === participationId)) return refuse({ code: "no_such_person" })
    const from = dayAfter(open.event.startsOn, -1)
    const to = dayAfter(open.event.endsOn, 1)
    if (arrivesOn < from || leavesOn > to)
      return refuse({ code: "visit_day_outside", from, to, input: arrivesOn < from ? "arrivesOn" : "leavesOn" })
    const stay = { participationId, hotel, room, beds, priceFen: input.price, single: beds === 1, arrivesOn, leavesOn }
    return lodgeGuest(open, stay)
  })

export const removeVisitRoom = (actor: UserActor, input: z.output<typeof visitPersonInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async (open) =>
    open.visit.stays.some(({ participationId }) => participationId === input.participationId)
      ? accept(await unlodgeGuest(open, input.participationId))
      : refuse({ code: "changed_meanwhile" }),
  )

/**
 * Asks the dispatcher for a car, or changes that request. Requests for the same way share the party. Refusals: those of `makeRequest`,
 * visit_day_outside, visit_ride_guests, visit_ride_exists.
 */
export const saveVisitRide = (actor: UserActor, input: z.output<typeof visitRideInput>, now: Date) =>
  inVisit(actor, input.eventId, now, async (open) => {
    const { tx, event, visit } = open
    const { requestId, day, attendeeIds } = input
    const rides = await ridesOf(open)
    if (requestId && !rides.some(({ id }) => id === requestId)) return refuse({ code: "changed_meanwhile" })
    if (!requestId && rides.length >= MOST_VISIT_RIDES)
      return refuse({ code: "too_many_records", most: MOST_VISIT_RIDES })
    const at = instantOf(day, input.time, event.zone)
    if (!at || day < event.startsOn || day > event.endsOn)
      return refuse({ code: "visit_day_outside", from: event.startsOn, to: event.endsOn, input: "day" })
    const from = await placeNamed(tx, actor, input.fromId)
    if (!from.ok) return from
    const to = await placeNamed(tx, actor, input.toId)
    if (!to.ok) return to
    const back = instantOf(day, input.backTime, event.zone)
    const most = guestsOf(visit)
    const guests = input.guests ?? most
    if (guests > most) return refuse({ code: "visit_ride_guests", most, input: "guests" })
    const riders = [...visit.hosts, ...(most > 0 ? [] : visit.visitors)].filter(({ id }) => attendeeIds.includes(id))
    const wish = {
      fromId: from.value.placeId,
      toId: to.value.placeId,
      at: toMinutes(at),
      shape: back ? "WAIT" : "ONE_WAY",
      backAt: back && toMinutes(back),
      riderIds: riders.map(({ personId }) => personId),
      ...groupOf(visit, guests),
      purpose: event.shortTitle,
      contact: handlerToRing(event, visit.handlerName) ?? visit.handlerName,
      alone: true,
      payer: { kind: "event", id: event.id },
    } as const
    const beside = rides.filter(
      (ride) => ride.id !== requestId && ride.state !== "RETURNED" && wayOf(ride) === wayOf(wish),
    )
    if (
      guestsIn(beside) + guests > most ||
      beside.some(({ riderIds }) => riderIds.some((id) => wish.riderIds.includes(id)))
    )
      return refuse({ code: "visit_ride_exists" })
    return requestId
      ? changeRequest(tx, actor, { ...wish, requestId }, now)
      : makeRequest(tx, actor, { ...wish, originKind: RIDE_ORIGIN, originKey: event.id }, now)
  })

export const cancelVisitRide = (
  actor: UserActor,
  { eventId, requestId }: z.output<typeof cancelRideInput>,
  now: Date,
) =>
  inVisit(actor, eventId, now, async (open) =>
    (await ridesOf(open)).some(({ id }) => id === requestId)
      ? cancelRequest(open.tx, actor, { requestId }, now)
      : refuse({ code: "changed_meanwhile" }),
  )

/** Makes the rides to come fit those who are on the list: `guests` of them, not the person `without`, and those `joining` who are not absent then. */
export async function refitRides(
  open: OpenVisit,
  guests: number,
  { without, joining = [] }: { without?: string; joining?: readonly string[] } = {},
): Promise<Outcome<null>> {
  const { tx, actor, now, visit } = open
  const coming = (await ridesOf(open)).filter(
    (request) => request.at >= toMinutes(now) && request.state !== "RETURNED" && !hasLeft(request),
  )
  for (const cars of groupedBy(coming, wayOf).values()) {
    // The car with the most guests takes the change. A way for only some of the guests keeps their number.
    const seated = guestsIn(cars)
    let more = visit.kind !== "reception" ? 0 : (seated < guestsOf(visit) ? Math.min(seated, guests) : guests) - seated
    for (const [nth, ride] of cars.toSorted((a, b) => b.groupCount - a.groupCount).entries()) {
      const groupCount = Math.max(0, ride.groupCount + more)
      more -= groupCount - ride.groupCount
      const riderIds = ride.riderIds.filter((id) => id !== without)
      for (const id of nth === 0 ? joining : [])
        if (!(await absentRider(tx, { riderIds: [id], at: ride.at }, []))) riderIds.push(id)
      if (ride.groupCount === groupCount && riderIds.length === ride.riderIds.length) continue
      const changed =
        groupCount + riderIds.length === 0
          ? await cancelRequest(tx, actor, { requestId: ride.id }, now)
          : await changeRequest(tx, actor, { requestId: ride.id, ...groupOf(visit, groupCount), riderIds }, now)
      if (!changed.ok) return changed
    }
  }
  return accept(null)
}

/** Gives up the beds, and the cars that have not been driven. */
export async function releaseAll(open: OpenVisit): Promise<Outcome<null>> {
  for (const { participationId } of open.visit.stays) await unlodgeGuest(open, participationId)
  for (const { id: requestId } of await ridesOf(open)) {
    const cancelled = await cancelRequest(open.tx, open.actor, { requestId }, open.now)
    if (!cancelled.ok && cancelled.refusal.code !== "car_request_driven") return cancelled
  }
  return accept(null)
}
