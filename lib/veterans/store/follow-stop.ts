import { type ServedRequest, servedRequests } from "@/lib/cars/cars/queries/requests"
import { tripsOf } from "@/lib/cars/cars/queries/trips"
import { warningsOf } from "@/lib/cars/cars/rules/effects"
import { placeRide } from "@/lib/cars/cars/rules/moves"
import { isDriven } from "@/lib/cars/cars/rules/progress"
import type { Leg, TransportNeeds, Wish } from "@/lib/cars/cars/schema/request"
import { placeNamed } from "@/lib/cars/cars/store/places"
import { cancelRequest, changeRequest, makeRequest, planAround } from "@/lib/cars/cars/store/requests"
import { writeDraft } from "@/lib/cars/cars/store/write"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { dayOf, midnightOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { RIDE_ORIGIN } from "../queries/round"
import { currentRequests } from "../rules/requests"

// The requests of one stop follow it leg by leg: what has been driven stays.

/** What a stop needs of the dispatcher, with its places by name. */
export type Need = Pick<Wish, "at" | "riderIds" | "purpose" | "contact"> &
  TransportNeeds & { readonly from: string; readonly to: string; readonly backAt: number; readonly ownLeg?: Leg }

/** `examinedOn`: the stop's day, if the examination has been reported. */
export type Following = Readonly<{ tx: Tx; actor: Actor; now: Date; zone: string; stopId: string; examinedOn?: string }>

type Followed = Promise<Outcome<unknown>>

const originOf = ({ stopId }: Following) => ({ originKind: RIDE_ORIGIN, originKey: stopId })

async function requestsOfStop(following: Following) {
  const { tx, now, zone, examinedOn } = following
  const ahead = { at: { gte: midnightOf(now, zone) } }
  const { main, homeward } = currentRequests(await servedRequests(tx, { ...originOf(following), ...ahead }))
  const out = main?.rides.find(({ leg }) => leg === "OUT")
  const first = main ?? homeward
  const day = first && dayOf(fromMinutes(first.at), zone)
  const isExamined = day === examinedOn && day === dayOf(now, zone)
  const [trip] = out ? await tripsOf(tx, { id: out.tripId }) : []
  const isBrought = main !== undefined && isDriven(trip, { requestId: main.id, leg: "OUT" }, toMinutes(now))
  return { main, homeward, out, day, isExamined, hasCome: isExamined || isBrought }
}

const cancel = async ({ tx, actor, now }: Following, request?: ServedRequest): Followed =>
  request ? cancelRequest(tx, actor, { requestId: request.id, evenIfDriven: true }, now) : accept(null)

/** A stop needs no car any more. It gives up all that is not driven, or only the way home of somebody who has come, or nothing of theirs. */
export async function releaseStop(following: Following, what: "all" | "wayHome" | "unlessFetched"): Followed {
  const { tx, actor, now } = following
  const { main, homeward, out, isExamined, hasCome } = await requestsOfStop(following)
  const seen = main ? out : homeward?.rides[0]
  const isSeen = isExamined || (seen !== undefined && seen.progress !== "ahead")
  if (isSeen && what === "unlessFetched") return accept(null)
  await cancel(following, homeward)
  const wasFetched = hasCome && out && (out.progress !== "ahead" || out.pickUpAt <= toMinutes(now))
  if (!main || !wasFetched || what !== "wayHome") return cancel(following, main)
  // A way back that has been driven without them stays as it is.
  await changeRequest(tx, actor, { requestId: main.id, shape: "ONE_WAY" }, now)
  return accept(null)
}

/** Changes only the way home. When its car has gone without them, they get a request for that way alone. */
async function followHome(
  following: Following,
  main: ServedRequest,
  homeward: ServedRequest | undefined,
  need: Need,
): Followed {
  const { tx, actor, now } = following
  const { from: _, to: __, at: ___, ownLeg, backAt, ...riding } = need
  const back = homeward ? homeward.rides[0] : main.rides.find(({ leg }) => leg === "BACK")
  if (back && back.ticked !== "ahead") return accept(null)
  if (ownLeg === "BACK") return releaseStop(following, "wayHome")
  if (homeward && backAt === main.backAt) return cancel(following, homeward)
  const change = homeward
    ? { requestId: homeward.id, at: backAt }
    : ({ requestId: main.id, shape: "RETURN", backAt } as const)
  const changed = await changeRequest(tx, actor, { ...riding, ...change }, now)
  if (changed.ok || changed.refusal.code !== "car_request_driven") return changed
  const way = { fromId: main.toId, toId: main.fromId, at: backAt }
  return makeRequest(tx, actor, { ...riding, ...way, ...originOf(following) }, now)
}

/** The request of somebody who comes by themselves. Their way home stays with its vehicle, if the office's rule allows that. */
async function followHomeOnly(
  following: Following,
  { main, homeward }: Readonly<{ main?: ServedRequest; homeward?: ServedRequest }>,
  wish: Omit<Need, "from" | "to" | "backAt"> & Pick<Wish, "fromId" | "toId">,
): Followed {
  const { tx, actor, now } = following
  await cancel(following, main)
  if (homeward) {
    if ((homeward.rides[0]?.ticked ?? "ahead") !== "ahead") return accept(null)
    const changed = await changeRequest(tx, actor, { ...wish, requestId: homeward.id }, now)
    if (changed.ok || changed.refusal.code !== "car_request_driven") return changed
  }
  const made = await makeRequest(tx, actor, { ...wish, ...originOf(following) }, now)
  const back = main?.rides.find(({ leg }) => leg === "BACK")
  if (!made.ok || !main || !back) return made
  const plan = await planAround(tx, [main], now)
  const placed = placeRide(plan, { ...made.value, leg: "OUT" }, { vehicleId: back.vehicleId, at: back.pickUpAt })
  if (placed.ok && warningsOf(plan, placed.value).length === 0) await writeDraft(tx, actor, plan, placed.value)
  return made
}

/** Makes or changes the request of a stop. Refuses as `makeRequest` and `changeRequest`. */
export async function followStop(following: Following, need: Need): Followed {
  const { tx, actor, now, zone } = following
  const { main, homeward, out, day, isExamined, hasCome } = await requestsOfStop(following)
  const isSameDay = day === dayOf(fromMinutes(need.at), zone)
  // A later arrival for somebody whom nobody has seen get in means that the car went without them.
  const wasLeft = !isExamined && out?.ticked === "ahead" && need.at !== main?.at && need.at > toMinutes(now)
  if (main && hasCome && isSameDay && !wasLeft && need.ownLeg !== "OUT")
    return followHome(following, main, homeward, need)
  const { from, to, ownLeg, backAt, ...rest } = need
  const home = await placeNamed(tx, actor, from, { home: true })
  const destination = await placeNamed(tx, actor, to)
  if (!home.ok || !destination.ok) return home.ok ? destination : home
  const places = { fromId: home.value.placeId, toId: destination.value.placeId }
  if (ownLeg === "OUT")
    return followHomeOnly(
      following,
      { main, homeward },
      { ...rest, fromId: places.toId, toId: places.fromId, at: backAt },
    )
  if (!main) await cancel(following, homeward)
  const wish = { ...rest, ...places, backAt, shape: ownLeg ? "ONE_WAY" : "RETURN", arrive: true } as const
  const changed = main && !hasCome ? await changeRequest(tx, actor, { ...wish, requestId: main.id }, now) : null
  if (changed?.ok) return changed
  // A request that cannot follow must not send a car to the old door.
  if (isSameDay || !hasCome) await cancel(following, main)
  else await releaseStop(following, "unlessFetched")
  return makeRequest(tx, actor, { ...wish, ...originOf(following) }, now)
}
