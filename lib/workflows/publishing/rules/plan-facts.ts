import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { FIRST_ROLES, type HeardValue, INVITATION, PLAN_PART } from "@/lib/core/notices/schema/heard"
import { dayOf } from "@/lib/kernel/zoned"
import type { Change, PlanSnapshot } from "@/lib/session/itineraries/schema"

/** What somebody had heard of a fact of the plan: the number of a version, 0 before the first, or null for a later newcomer. */
export type HeardVersion = number | null

/** The versions that each person may believe, by fact key. */
export type PlanBeliefs = ReadonlyMap<string, ReadonlyMap<string, readonly HeardVersion[]>>

/** The key of the event's first and last day. */
export const EVENT_DAYS = "days"

/** Whether the event's days differ, unless it is over in both plans. */
export const hasOtherDays = ({ event: was }: PlanSnapshot, { event: is }: PlanSnapshot, now: Date): boolean =>
  (was.startsOn !== is.startsOn || was.endsOn !== is.endsOn) &&
  [was, is].some(({ endsOn }) => endsOn >= dayOf(now, is.zone))

const OWN_FACTS: Partial<Record<Change["code"], string>> = {
  seat_given: "seat",
  seat_changed: "seat",
  seat_withdrawn: "seat",
  role_changed: "role",
  speech_changed: "speech",
  stage_changed: "stage",
}

export const isSeatChange = ({ code }: Change): boolean => OWN_FACTS[code] === "seat"

/** Whether a change is of somebody's own seat, role, speech or partners on the stage. */
export const isPersonalChange = ({ code }: Change): boolean => code in OWN_FACTS

/** The key of what all who attend a meeting share: its time, room and title. */
export const meetingKeyOf = (meetingId: string): string => `meeting ${meetingId}`
export const isMeetingKey = (key: string): boolean => key.startsWith(meetingKeyOf(""))

/** The key of the fact that a change of the plan is about. */
export function factKeyOf(change: Change, event: EventHead, plan: PlanSnapshot): string {
  if (!("meetingId" in change)) return INVITATION
  const own = OWN_FACTS[change.code]
  if (own) return `${own} ${change.meetingId}`
  return isSmallMeeting(event) && change.meetingId === plan.meetings[0]?.id
    ? INVITATION
    : meetingKeyOf(change.meetingId)
}

/** What is stored for somebody who has these changes in the `plan` with this `number`. */
export function heardOfChanges(
  changes: readonly Change[],
  event: EventHead,
  plan: PlanSnapshot,
  number: number,
): HeardValue[] {
  if (changes[0]?.code === "person_added")
    return [INVITATION, FIRST_ROLES].map((key) => ({ part: PLAN_PART, key, value: number === 1 ? 0 : null }))
  const keys = changes.flatMap((change) => (change.code === "late_change" ? [] : factKeyOf(change, event, plan)))
  // A small meeting's agenda is in its invitation, and in nobody's schedule.
  if (isSmallMeeting(event)) keys.push(INVITATION)
  return [...new Set(keys)].map((key) => ({ part: PLAN_PART, key, value: number - 1 }))
}
