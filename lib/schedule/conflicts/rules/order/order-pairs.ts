import { hasTime, type Timed } from "@/lib/core/meetings/rules/timed"
import { meetingTree } from "@/lib/core/meetings/rules/tree"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { kindRules } from "@/lib/core/meetings/schema/kinds"
import type { ConflictPlan, ConflictSettings } from "../../schema"
import { sessionOrders } from "./required-orders"

/** `after` begins at least this many minutes and calendar days after the end of `before`. */
export type OrderPair = { before: string; after: string; minutes: number; days: number }

function saidByHand(meetings: readonly MeetingPlan[]): OrderPair[] {
  const known = new Set(meetings.map((meeting) => meeting.id))
  return meetings.flatMap((meeting) =>
    (meeting.waitsFor ?? [])
      .filter((wait) => known.has(wait.meetingId))
      .map((wait) => ({ before: wait.meetingId, after: meeting.id, minutes: wait.minutes, days: wait.days })),
  )
}

/** A meeting inside another one that now comes after it, or has no time, must come after it. */
function belowAfterAbove(meetings: readonly MeetingPlan[]): OrderPair[] {
  const tree = meetingTree(meetings)
  const byId = new Map(meetings.map((meeting) => [meeting.id, meeting]))
  return meetings.flatMap((child): OrderPair[] => {
    if (child.cancelled) return []
    const parent = tree
      .ancestorsOf(child.id)
      .map((id) => byId.get(id))
      .find(
        (ancestor) => ancestor !== undefined && !ancestor.cancelled && (hasTime(ancestor) || ancestor.minutes != null),
      )
    if (!parent) return []
    if (hasTime(child) && hasTime(parent) && child.from < parent.to) return []
    return [{ before: parent.id, after: child.id, minutes: 0, days: 0 }]
  })
}

/**
 * The current order of the session: the main meetings one after another, and debates between those around
 * them: a plenary they discuss, a presidium that hears of them. Two that overlap come
 * in the order in which they begin; one that is held during another is bound to that one only.
 */
function asItStands(meetings: readonly MeetingPlan[]): OrderPair[] {
  const { ancestorsOf } = meetingTree(meetings)
  const byId = new Map(meetings.map((meeting) => [meeting.id, meeting]))
  const isDuring = ({ id, from }: Timed): boolean =>
    ancestorsOf(id).some((above) => {
      const around = byId.get(above)
      return around !== undefined && hasTime(around) && !around.cancelled && around.from <= from && from < around.to
    })
  const pair = (before: Timed, after: Timed): OrderPair => ({ before: before.id, after: after.id, minutes: 0, days: 0 })
  const sorted = meetings
    .filter((meeting) => !meeting.cancelled)
    .filter(hasTime)
    .filter((meeting) => !isDuring(meeting))
    .sort((a, b) => a.from - b.from || a.to - b.to || a.position - b.position)
  const line = sorted.filter((meeting) => ["opens", "line"].includes(kindRules(meeting.kind).order))
  const pairs = line.slice(1).map((meeting, index) => pair(line[index] as Timed, meeting))
  for (const debate of sorted.filter((meeting) => kindRules(meeting.kind).order === "debates")) {
    const heard = line.findLast((plenary) => plenary.to <= debate.from)
    const decides = line.find((plenary) => plenary.from >= debate.to)
    if (heard) pairs.push(pair(heard, debate))
    if (decides) pairs.push(pair(debate, decides))
  }
  return pairs
}

/**
 * The orders the conflict engine requires: the preparatory meeting first, a report before its debate, and the days between nomination and election.
 */
const byLaw = (meetings: readonly MeetingPlan[], settings: ConflictSettings | undefined): OrderPair[] =>
  sessionOrders(meetings, settings).map(({ a, b, minutes, days }) => ({ before: b.id, after: a.id, minutes, days }))

/**
 * All required orders, for whatever offers places: set by hand, by law, 会中会 after its parent, and with `keepOrder` the current order of the
 * session. Each pair once, with its strictest condition.
 */
export function orderPairs({ meetings, settings }: ConflictPlan, keepOrder: boolean): OrderPair[] {
  const all = [
    ...saidByHand(meetings),
    ...byLaw(meetings, settings),
    ...belowAfterAbove(meetings),
    ...(keepOrder ? asItStands(meetings) : []),
  ]
  const pairs = new Map<string, OrderPair>()
  for (const pair of all) {
    const key = `${pair.before} ${pair.after}`
    const known = pairs.get(key)
    pairs.set(key, {
      ...pair,
      minutes: Math.max(pair.minutes, known?.minutes ?? 0),
      days: Math.max(pair.days, known?.days ?? 0),
    })
  }
  return [...pairs.values()]
}
