import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { isSame } from "@/lib/kernel/same"
import { byId } from "@/lib/kernel/tables/rows"

/** The ids of the meetings for which an edit has consequences before publication. */
export type MeetingChanges = Readonly<
  Record<"deleted" | "cancelled" | "added" | "restored" | "withOtherAttendees", readonly string[]>
>

const attendeesOf = ({ scopes }: MeetingPlan): MeetingPlan["scopes"] => scopes.filter(({ role }) => role === "ATTEND")

/** An emptied or mistyped field must not clear a seating plan. */
const isUnderstood = (scopes: MeetingPlan["scopes"]): boolean =>
  scopes.length > 0 && scopes.every(({ kind }) => kind !== "TEXT")

export function compareMeetings(before: readonly MeetingPlan[], after: readonly MeetingPlan[]): MeetingChanges {
  const was = byId(before)
  const is = byId(after)
  const idsOf = (meetings: readonly MeetingPlan[]): string[] => meetings.map(({ id }) => id)
  const hasOtherAttendees = (meeting: MeetingPlan): boolean => {
    const old = was.get(meeting.id) ?? meeting
    return old !== meeting && !isSame(attendeesOf(old), attendeesOf(meeting)) && isUnderstood(attendeesOf(meeting))
  }
  return {
    deleted: idsOf(before.filter(({ id }) => !is.has(id))),
    cancelled: idsOf(after.filter(({ id, cancelled }) => cancelled && was.get(id)?.cancelled === false)),
    added: idsOf(after.filter(({ id }) => !was.has(id))),
    restored: idsOf(after.filter(({ id, cancelled }) => !cancelled && was.get(id)?.cancelled !== false)),
    withOtherAttendees: idsOf(after.filter(hasOtherAttendees)),
  }
}
