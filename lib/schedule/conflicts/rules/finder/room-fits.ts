import type { Interval } from "@/lib/kernel/interval"
import { compareOrders } from "./compare"
import type { Finder } from "./finder"
import { type Moment, momentOf } from "./moment"
import { nearness } from "./nearness"
import type { AgainstReason, ForReason, RoomFit, Verdict } from "./reasons"
import { closedThen, type RoomNature, takenBy } from "./room-nature"
import type { Holder } from "./room-times"

const STEP = 5
const LONGEST_WAIT = 30

/** The reason that the room is taken, and by whom. */
function takenReason(holder: Holder, { from, to }: Interval): AgainstReason {
  const marginOnly = !(holder.heldFrom < to && from < holder.heldTo)
  return { code: "room_taken", by: holder.title, from: holder.heldFrom, until: holder.heldTo, marginOnly }
}

/** Minutes until the room is free without losing more people; 0 = not within half an hour. */
function waitFor(finder: Finder, nature: RoomNature, moment: Moment): number {
  const bound = finder.bounds(moment.from, moment.to)
  for (let wait = STEP; wait <= LONGEST_WAIT; wait += STEP) {
    if (takenBy(nature, moment.from + wait, moment.to + wait)) continue
    const then = moment.later(wait)
    if (closedThen(nature, then)) return 0
    if (bound === null && finder.bounds(then.from, then.to) !== null) return 0
    if (finder.audience(then.from, then.to).length > 0) return 0
    if (then.busyRequired > moment.busyRequired) return 0
    if (then.at(nature.venue).lateRequired === 0) return wait
  }
  return 0
}

/** Evaluates a room for the request at this moment. */
function roomFit(finder: Finder, nature: RoomNature, moment: Moment): RoomFit {
  const { room } = nature
  const against: AgainstReason[] = [...nature.against]
  let { near, no } = nature
  let slot: Interval = { from: moment.from, to: moment.to }
  const closed = closedThen(nature, moment)
  if (closed) {
    against.push(closed)
    no += 1
  }
  const holder = takenBy(nature, slot.from, slot.to)
  let wait = 0
  if (holder) {
    // Only one condition may be missed slightly, not two.
    wait = no === 0 && near === 0 ? waitFor(finder, nature, moment) : 0
    const reason = takenReason(holder, slot)
    if (wait > 0) {
      against.push({ code: "free_later", wait, by: reason.code === "room_taken" ? reason.by : "" })
      slot = { from: slot.from + wait, to: slot.to + wait }
      near += 1
    } else {
      against.push(reason)
      no += 1
    }
  } else {
    const presence = moment.at(nature.venue)
    if (presence.lateRequired > 0) {
      const cause = finder.prepared.slots[presence.lateCause]
      const title = cause?.meeting?.title ?? cause?.outsideTitle ?? ""
      const { needed, gap, lateRequired: people } = presence
      against.push({ code: "too_far", people, title, venueId: cause?.venueId ?? "", needed, gap })
      no += 1
    }
  }
  const verdict: Verdict = no > 0 || near > 1 ? "no" : near === 1 ? "near" : "fits"
  const { way, ...place } = nearness(finder, nature, moment)
  const reasons: ForReason[] = [...nature.reasons]
  if (verdict === "fits" && room.setUpMinutes + room.clearAwayMinutes > 0)
    reasons.push({ code: "clear", setUp: room.setUpMinutes, clearAway: room.clearAwayMinutes })
  if (place.reason) reasons.push(place.reason)
  return {
    roomId: room.id,
    verdict,
    slot,
    layout: nature.layout,
    capacity: nature.capacity,
    expected: finder.ask.expected,
    way,
    sameFloor: place.sameFloor,
    sameVenue: place.sameVenue,
    reasons,
    against,
  }
}

const VERDICTS: readonly Verdict[] = ["fits", "near", "no"]

/** How far a room is from being suitable, roughly in minutes. */
function miss(fit: RoomFit): number {
  let size = 0
  for (const reason of fit.against) {
    if (reason.code === "free_later") size += reason.wait
    else if (reason.code === "too_small") size += 5 * reason.short
    else if (reason.code === "no_layout") size += 20
    else if (reason.code === "lacks") size += 25 * reason.missing.length
  }
  return size
}

/**
 * Evaluates all rooms of the plan for a request at a time (minutes since the epoch), with reasons.
 * Best first: suitable rooms, then those that miss one condition slightly (free a little later, a few seats
 * short, another layout, one item missing), then the rest, rooms with enough seats first: others may give them up. Equal
 * rooms are sorted by: current room, use for similar sessions, size, travel, same floor, familiarity, spare seats. People who are busy in any case do not count against a room; see `timeReasons`.
 */
export function roomFits(finder: Finder, slot: Interval): RoomFit[] {
  const moment = momentOf(finder, slot.from, slot.to)
  return finder.rooms
    .map((nature, index) => {
      const fit = roomFit(finder, nature, moment)
      const order = [
        VERDICTS.indexOf(fit.verdict),
        fit.verdict === "no" ? Math.max(0, fit.expected - fit.capacity) : 0,
        fit.verdict === "no" ? fit.against.length : miss(fit),
        finder.ask.now?.roomId === fit.roomId ? 0 : 1,
        nature.use.rank,
        nature.size,
        Math.round(fit.way),
        fit.sameFloor ? 0 : 1,
        nature.usedBefore > 0 ? 0 : 1,
        nature.room.needsApproval ? 1 : 0,
        -nature.use.likeness,
        nature.spare,
        index,
      ]
      return { fit, order }
    })
    .sort((a, b) => compareOrders(a.order, b.order))
    .map(({ fit }) => fit)
}
