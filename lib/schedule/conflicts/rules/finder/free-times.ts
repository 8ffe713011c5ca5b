import { atClock } from "../clock-days"
import { compareOrders } from "./compare"
import type { Finder } from "./finder"
import { type Moment, momentOf } from "./moment"
import { nearness } from "./nearness"
import type { TimeReason } from "./reasons"
import { closedThen, type RoomNature, takenBy } from "./room-nature"
import { isPossible, timeReasons } from "./time-reasons"

/** good: everybody, in office hours. fair: possible with a drawback. poor: required people are missing. */
export const GRADES = ["good", "fair", "poor"] as const
export type Grade = (typeof GRADES)[number]

/** A possible time with its best free room. Minutes since the epoch. */
export type TimeOffer = {
  from: number
  to: number
  grade: Grade
  /** The best suitable room; null = none. */
  roomId: string | null
  /** The number of free and suitable rooms. */
  rooms: number
  requiredBusy: number
  optionalBusy: number
  reasons: readonly TimeReason[]
}

export type Day = { iso: string; from: number; to: number }

const STEP = 15

/** True when the room is free and its people can be there at this moment. */
function roomIsFree(nature: RoomNature, moment: Moment): boolean {
  return (
    nature.no === 0 &&
    nature.near === 0 &&
    !takenBy(nature, moment.from, moment.to) &&
    closedThen(nature, moment) === null &&
    moment.at(nature.venue).lateRequired === 0
  )
}

function bestRoom(finder: Finder, moment: Moment): { best: RoomNature | null; count: number } {
  let best: RoomNature | null = null
  let bestOrder: number[] = []
  let count = 0
  const ways = new Map<number, number>()
  for (const nature of finder.rooms) {
    if (!roomIsFree(nature, moment)) continue
    count += 1
    const way = ways.get(nature.venue) ?? Math.round(nearness(finder, nature, moment).way)
    ways.set(nature.venue, way)
    const roomChange = finder.ask.now?.roomId === nature.room.id ? 0 : 1
    const approval = nature.room.needsApproval ? 1 : 0
    const order = [roomChange, nature.use.rank, nature.size, way, nature.usedBefore > 0 ? 0 : 1, approval, nature.spare]
    if (best === null || compareOrders(order, bestOrder) < 0) {
      best = nature
      bestOrder = order
    }
  }
  return { best, count }
}

/** Evaluates one time: who can be there, the best room, the grade and the drawbacks. */
export function timeOffer(finder: Finder, from: number, to: number): TimeOffer {
  const moment = momentOf(finder, from, to)
  const reasons = timeReasons(finder, moment)
  const possible = isPossible(reasons)
  const { best, count } = bestRoom(finder, moment)
  if (!best) {
    const late = finder.rooms.map((room) => moment.at(room.venue)).find((arrival) => arrival.lateRequired > 0)
    const slot = late && finder.prepared.slots[late.lateCause]
    const title = slot?.meeting?.title ?? slot?.outsideTitle ?? ""
    reasons.push(late ? { code: "too_far", people: late.lateRequired, title } : { code: "no_room" })
  } else if (best.room.needsApproval) reasons.push({ code: "needs_approval" })
  const grade: Grade = !possible || !best ? "poor" : reasons.length === 0 ? "good" : "fair"
  const { busyRequired: requiredBusy, busyOptional: optionalBusy } = moment.at(-1)
  return { from, to, grade, roomId: best?.room.id ?? null, rooms: count, requiredBusy, optionalBusy, reasons }
}

/**
 * All times on these days (in steps of `step` minutes, within the hours and allowed days of the request) with grade and
 * reasons. Best first: by grade, then fewer missing optional people, then nearest to the current time, else earliest.
 * Good and fair times have all required people, a suitable free room, no lost meal and the right order of meetings.
 */
export function freeTimes(finder: Finder, days: readonly Day[], step: number = STEP): TimeOffer[] {
  const { hours, minutes, allowedDays, now } = finder.ask
  const { zone } = finder.prepared.plan
  const offers: TimeOffer[] = []
  for (const day of days) {
    if (allowedDays.length > 0 && !allowedDays.includes(day.iso)) continue
    const last = Math.min(day.to, atClock(day.from, hours.to, zone)) - minutes
    for (let from = atClock(day.from, hours.from, zone); from <= last; from += step)
      offers.push(timeOffer(finder, from, from + minutes))
  }
  const order = (offer: TimeOffer): number[] => [
    GRADES.indexOf(offer.grade),
    offer.grade === "poor" ? offer.requiredBusy : offer.optionalBusy,
    now ? Math.abs(offer.from - now.from) : 0,
    offer.from,
  ]
  return offers
    .map((offer) => ({ offer, order: order(offer) }))
    .sort((a, b) => compareOrders(a.order, b.order))
    .map(({ offer }) => offer)
}
