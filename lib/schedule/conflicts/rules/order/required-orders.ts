import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { ConflictPlan, FindingData } from "../../schema"
import { isDebate, reportsDebated } from "./reports"
import { followsPreparatory, isElection, isNomination, isPreparatory } from "./session-order"

/** `a` begins at least this many minutes and whole calendar days after the end of `b`. */
export type RequiredOrder = {
  a: MeetingPlan
  b: MeetingPlan
  rule: (FindingData & { kind: "order_broken" })["rule"]
  minutes: number
  days: number
}

/**
 * When the term changes, candidates must be nominated and considered at least two days before the election (组织法 art.
 * 27).
 */
const NOMINATION_DAYS = 2

const scheduled = (meeting: MeetingPlan): boolean => !meeting.cancelled && meeting.from !== null && meeting.to !== null

const earliest = (meetings: readonly MeetingPlan[]): MeetingPlan | undefined =>
  meetings.reduce<MeetingPlan | undefined>(
    (first, meeting) => (first === undefined || (meeting.from as number) < (first.from as number) ? meeting : first),
    undefined,
  )

/** The orders set by hand for a meeting. Cancelled and unscheduled meetings, and the meeting itself, are ignored. */
export const waitsOf = (meeting: MeetingPlan, meetings: ReadonlyMap<string, MeetingPlan>): RequiredOrder[] =>
  (meeting.waitsFor ?? []).flatMap(({ meetingId, minutes, days }) => {
    const other = meetings.get(meetingId)
    if (!other || other.id === meeting.id || !scheduled(meeting) || !scheduled(other)) return []
    return [{ a: meeting, b: other, rule: "waits_for" as const, minutes, days }]
  })

/** True when the order of a session applies to this meeting. */
export const inSessionOrder = (meeting: MeetingPlan, termChanges: boolean): boolean =>
  isPreparatory(meeting) ||
  followsPreparatory(meeting) ||
  isDebate(meeting) ||
  (termChanges && (isNomination(meeting) || isElection(meeting)))

/**
 * The fixed order of a session: the preparatory meeting comes before the
 * presidium and the plenaries, and a debate follows the report that it names. When the term changes, elections take place at least two days after the first meeting
 * that nominates or considers candidates.
 */
export function sessionOrders(all: readonly MeetingPlan[], settings: ConflictPlan["settings"]): RequiredOrder[] {
  const meetings = all.filter(scheduled)
  const orders: RequiredOrder[] = []
  const preparatory = earliest(meetings.filter(isPreparatory))
  if (preparatory)
    for (const a of meetings)
      if (followsPreparatory(a)) orders.push({ a, b: preparatory, rule: "preparatory_first", minutes: 0, days: 0 })
  for (const { debate, plenary } of reportsDebated(meetings, all))
    orders.push({ a: debate, b: plenary, rule: "report_first", minutes: 0, days: 0 })
  const nomination = settings?.termChanges ? earliest(meetings.filter(isNomination)) : undefined
  if (nomination)
    for (const a of meetings)
      if (a.id !== nomination.id && isElection(a))
        orders.push({ a, b: nomination, rule: "nomination_interval", minutes: 0, days: NOMINATION_DAYS })
  return orders
}
