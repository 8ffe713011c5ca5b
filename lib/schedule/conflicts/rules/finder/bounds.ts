import { hasTime, type Timed } from "@/lib/core/meetings/rules/timed"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { DAY } from "@/lib/kernel/day-minutes"
import type { ConflictPlan } from "../../schema"
import { earliestAfter } from "../order/earliest-after"
import { type OrderPair, orderPairs } from "../order/order-pairs"
import type { Prepared } from "../prepare"
import type { FinderInput } from "./input"
import type { TimeReason } from "./reasons"

type Bound = { at: number; title: string }

/** Limits on the meeting's time from the rest of the plan: its parent, and the order of meetings. */
export type Bounds = (from: number, to: number) => TimeReason | null

const known = new WeakMap<Prepared, readonly OrderPair[]>()

/** The orders of a plan, worked out once for all its meetings. */
function ordersOf(prepared: Prepared): readonly OrderPair[] {
  const orders = known.get(prepared) ?? orderPairs(prepared.plan, true)
  known.set(prepared, orders)
  return orders
}

/** Later than every meeting. */
const LAST = Number.MAX_SAFE_INTEGER - DAY

/** The orders of a plan for a meeting without a time: as if it came last, so that what must come before it counts. */
const ordersOfLast = (own: MeetingPlan, minutes: number, plan: ConflictPlan): readonly OrderPair[] => {
  const last = { ...own, from: LAST, to: LAST + minutes }
  return orderPairs({ ...plan, meetings: plan.meetings.map((meeting) => (meeting === own ? last : meeting)) }, false)
}

export function boundsOf(input: FinderInput, prepared: Prepared): Bounds {
  const { meetings, tree, plan } = prepared
  const own = input.meetingId === null ? undefined : meetings.get(input.meetingId)
  if (!own) return () => null
  const placed = (id: string) => {
    const meeting = meetings.get(id)
    return meeting && !meeting.cancelled && hasTime(meeting) ? meeting : null
  }
  const parent = tree
    .ancestorsOf(own.id)
    .map(placed)
    .find((meeting) => meeting !== null)
  const orders = input.now ? ordersOf(prepared) : ordersOfLast(own, input.minutes, plan)
  const after: Bound[] = []
  const followers: (Timed & { minutes: number; days: number })[] = []
  for (const { before, after: then, minutes, days } of orders) {
    // Where a meeting may be that belongs to another one is said by its parent.
    if ((before !== own.id && then !== own.id) || tree.related(before, then)) continue
    const other = placed(before === own.id ? then : before)
    if (!other) continue
    if (before === own.id) followers.push({ ...other, minutes, days })
    else after.push({ at: earliestAfter(other.to, { minutes, days }, plan.zone), title: other.title })
  }
  return (from, to) => {
    if (parent && (from < parent.from || (from < parent.to && to > parent.to)))
      return { code: "against_parent", title: parent.title }
    const early = after.find((bound) => from < bound.at)
    if (early) return { code: "order", title: early.title, before: false }
    const late = followers.find(
      ({ from: begin, minutes, days }) => begin < earliestAfter(to, { minutes, days }, plan.zone),
    )
    return late ? { code: "order", title: late.title, before: true } : null
  }
}
