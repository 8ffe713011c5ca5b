import { roomIdsOf, withMainRoom } from "@/lib/core/meetings/rules/rooms"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { Finding } from "../../schema"
import { bothInOneRoom, inOrder } from "../conflicts"
import { fitOf } from "../fit"
import { brokenOrders } from "../order/order-findings"
import { sessionOrders, waitsOf } from "../order/required-orders"
import { type Prepared, slotOfMeeting } from "../prepare"
import { visibleFindings } from "../severity"
import { treeFindingOf } from "../tree-findings"
import { type Lookup, lookupOf } from "./lookup"
import { editTimes, mealSide } from "./meal-side"
import { peopleSide } from "./people-side"
import { roomSide } from "./room-side"

/** A room and time for one meeting. Minutes since the epoch, both null = unscheduled. */
export type EditPlace = { meetingId: string; roomId: string | null; from: number | null; to: number | null }
export type EditJudge = (place: EditPlace) => Finding[]

/** The required orders that the meeting would break. */
function orderSide(edited: MeetingPlan, look: Lookup, view: Prepared): Finding[] {
  const orders = [edited, ...(look.waiting.get(edited.id) ?? []).filter(({ id }) => id !== edited.id)].flatMap(
    (meeting) => waitsOf(meeting, view.meetings),
  )
  if (look.ordered.some(({ id }) => id === edited.id)) {
    const all = look.ordered.map((meeting) => (meeting.id === edited.id ? edited : meeting))
    orders.push(...sessionOrders(all, view.plan.settings))
  }
  return brokenOrders(
    orders.filter(({ a, b }) => a.id === edited.id || b.id === edited.id),
    view,
  )
}

/** Conflicts with the meeting above it and with those below it. */
function treeSide(edited: MeetingPlan, look: Lookup, view: Prepared): Finding[] {
  const found = [treeFindingOf(edited, view)]
  const seen = new Set([edited.id])
  const below = [...look.childrenOf(edited.id)]
  for (let child = below.pop(); child; child = below.pop()) {
    if (seen.has(child.id)) continue
    seen.add(child.id)
    if (look.slotOf.has(child.id)) found.push(treeFindingOf(child, view))
    below.push(...look.childrenOf(child.id))
  }
  return found.filter(
    (finding): finding is Finding => finding !== null && (finding.a === edited.id || finding.b === edited.id),
  )
}

/**
 * Judges single meetings at any room and time, with everything else in place: the findings of the whole conflict engine
 * that concern this meeting, by time. Findings are per pair of meetings, not grouped under headings. An unknown,
 * cancelled or unscheduled meeting has none. Create one judge per plan: what does not depend on the place is computed
 * once, the rest is looked up in sorted lists.
 */
export function editJudge(prepared: Prepared): EditJudge {
  let look: Lookup | null = null
  const meetings = new Map(prepared.meetings)
  const view: Prepared = { ...prepared, meetings }
  const { plan, rooms, roster, presence } = prepared
  const times = editTimes(prepared)
  return ({ meetingId, roomId, from, to }) => {
    const known = prepared.meetings.get(meetingId)
    if (!known || known.cancelled || from === null || to === null || from >= to) return []
    look ??= lookupOf(prepared)
    const edited = { ...withMainRoom(known, roomId), from, to }
    meetings.set(meetingId, edited)
    const slot = slotOfMeeting(edited, rooms, roster, prepared.peopleOf(meetingId), presence)
    const old = look.slotOf.get(meetingId) ?? -1
    const { settings } = plan
    const clashes: Finding[] = []
    for (const id of roomIdsOf(edited)) clashes.push(...roomSide({ ...edited, roomId: id }, look, view))
    const taken = visibleFindings(clashes, settings)
    const found = [
      ...peopleSide(slot, old, look, view, bothInOneRoom(taken)),
      ...fitOf(edited, view, look.expectedOf(known)),
      ...treeSide(edited, look, view),
      ...orderSide(edited, look, view),
      ...mealSide(slot, old, look, view, times),
    ]
    meetings.set(meetingId, known)
    return inOrder([...taken, ...visibleFindings(found, settings)])
  }
}
