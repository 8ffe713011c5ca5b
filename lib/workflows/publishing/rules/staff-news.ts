import { absentOf, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

type Meeting = PlanSnapshot["meetings"][number]
export type MovedMeeting = { readonly was: Meeting; readonly is: Meeting }

/** A task or shift whose people get messages of their own about the meeting `meetingId`. */
export type StaffWork = {
  readonly kind: "shift" | "task" | "finishedTask"
  readonly ids: readonly string[]
  readonly meetingId: string | null
}

/** What decides who hears of a move. `staffIds`: a congress's listed staff, who work the whole session. */
export type Workforce = {
  readonly staffIds: readonly string[]
  readonly work: readonly StaffWork[]
  readonly presence: Presence
  readonly zone: Zone
}

/** The published meetings still to come whose time or room changes, or that are cancelled, deleted or restored. */
export const findMovedMeetings = (before: PlanSnapshot, after: PlanSnapshot, now: Date): MovedMeeting[] =>
  before.meetings
    .map((was) => ({ was, is: after.meetings.find(({ id }) => id === was.id) ?? { ...was, cancelled: true } }))
    .filter(({ was, is }) => [was, is].some(({ endsAt, cancelled }) => !cancelled && endsAt && new Date(endsAt) > now))
    .filter(({ was, is }) =>
      (["startsAt", "endsAt", "roomId", "cancelled"] as const).some((key) => was[key] !== is[key]),
    )

/** A shift tells its people of every move of its meeting, a task of all but a new end, and a finished task of a new room or day. */
function tellsOf({ kind, meetingId }: StaffWork, { was, is }: MovedMeeting, zone: Zone): boolean {
  if (meetingId !== is.id) return false
  if (kind === "shift" || was.roomId !== is.roomId) return true
  if (kind === "task") return was.startsAt !== is.startsAt || was.cancelled !== is.cancelled
  return new Set([was, is].map(({ startsAt }) => startsAt && dayOf(new Date(startsAt), zone))).size > 1
}

/** Participation ids. `awayIds`: those who are left out of `ids`, because they are on leave at a move's old and its new time. */
export type StaffAudience = Readonly<Record<"ids" | "awayIds", ReadonlySet<string>>>

/** The staff who hear of a move in no other way. */
export function findStaffToTell(move: MovedMeeting, { staffIds, work, presence, zone }: Workforce): StaffAudience {
  const versions = [move.was, move.is]
  const informed = new Set([
    ...versions.flatMap(({ attend, chair, speak, serve }) => [...attend, ...chair, ...speak, ...serve]),
    ...work.filter((item) => tellsOf(item, move, zone)).flatMap(({ ids }) => ids),
  ])
  const isAway = (id: string): boolean =>
    versions.every(
      ({ id: meetingId, startsAt }) =>
        !startsAt || absentOf([id], presence, { meetingId, startsAt: new Date(startsAt) }).length > 0,
    )
  const all = staffIds.filter((id) => !informed.has(id))
  return { ids: new Set(all.filter((id) => !isAway(id))), awayIds: new Set(all.filter(isAway)) }
}

/** The round of the messages to staff. A version names it by its own id. */
export const staffRound = (id: string): string => `staff:${id}`
