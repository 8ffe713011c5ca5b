import { type ServedRequest, servedRequests } from "@/lib/cars/cars/queries/requests"
import { OPEN_PLACES } from "@/lib/cars/cars/schema/fleet"
import { eventFor } from "@/lib/core/events/queries/access"
import { isAreaOn } from "@/lib/core/office/queries/areas"
import { displayNames } from "@/lib/core/people/rules/display-names"
import type { Actor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { db, type Tx } from "@/lib/platform/db"
import { mayPlanLogistics, mayReadLogistics, maySeeNeeds } from "../policy"
import { stillToCome } from "../rules/shuttles"
import type { NamedWay } from "../rules/travel"
import { PICK_UP_ORIGIN } from "../schema/arrival"
import { busesOf, publishedBuses } from "./buses"

/** The buses for a user. Null when they may not see them. Phones and arrivals are shown only with `seesNeeds`. */
export async function busesFor(actor: Actor, eventId: string, now: Date, times: "draft" | "published" = "draft") {
  const access = mayReadLogistics(actor) ? await eventFor(actor, eventId) : null
  if (!access) return null
  const { event, membership } = access
  const { buses, context } = await (times === "draft" ? busesOf : publishedBuses)(event)
  const names = displayNames(context.participants)
  return {
    ...buses,
    event,
    context,
    receipts: maySeeNeeds(actor, membership) ? buses.receipts() : [],
    now: toMinutes(now),
    coming: stillToCome(buses.shuttles, toMinutes(now)),
    nameOf: (id: string | null): string => names.get(id ?? "") ?? "",
    mayPlan: mayPlanLogistics(actor, membership),
    hasCars: await isAreaOn("cars"),
    seesNeeds: maySeeNeeds(actor, membership),
  }
}
export type BusPageData = NonNullable<Awaited<ReturnType<typeof busesFor>>>

/** The vehicles that a planner can choose, largest first, and the one of each bus. */
export async function fleetChoices({ mayPlan, event, hasCars }: BusPageData) {
  const buses = mayPlan
    ? await db().bus.findMany({ where: { eventId: event.id }, select: { id: true, vehicleId: true } })
    : []
  // A bus that has one of the office's vehicles keeps it while the cars are switched off.
  const offered = hasCars ? [{ retired: false }] : []
  const vehicles = mayPlan
    ? await db().vehicle.findMany({
        where: { OR: [...offered, { buses: { some: { eventId: event.id } } }] },
        select: { id: true, name: true, plate: true, seats: true },
        orderBy: [{ seats: "desc" }, { name: "asc" }],
      })
    : []
  return { vehicles, vehicleOf: new Map(buses.map(({ id, vehicleId }) => [id, vehicleId])) }
}

/** The travel times between venues, and those between the places of the cars. */
export async function namedWays({ mayPlan }: BusPageData): Promise<NamedWay[]> {
  if (!mayPlan) return []
  const select = { from: { select: { name: true } }, to: { select: { name: true } }, minutes: true } as const
  const ways = await Promise.all([
    db().travelTime.findMany({ select }),
    db().placeDistance.findMany({ where: { from: OPEN_PLACES, to: OPEN_PLACES }, select }),
  ])
  return ways.flat().map(({ from, to, minutes }) => ({ from: from.name, to: to.name, minutes }))
}

/** The names of the office's places, which a form offers for stations and destinations. */
export const placeNames = async ({ mayPlan }: BusPageData): Promise<string[]> =>
  mayPlan ? (await db().place.findMany({ where: OPEN_PLACES, orderBy: { name: "asc" } })).map(({ name }) => name) : []

/** The requests for cars of an event's pick-ups, by their keys. Callers check permissions. */
export async function pickUpRequests(
  eventId: string,
  tx: Tx = db(),
  keys?: string[],
): Promise<Map<string, ServedRequest>> {
  const requests = await servedRequests(tx, {
    originKind: PICK_UP_ORIGIN,
    originKey: { startsWith: eventId, in: keys },
    state: { not: "CANCELLED" },
  })
  return new Map(requests.map((request) => [request.originKey, request]))
}
