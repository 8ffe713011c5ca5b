import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

type Meeting = PlanSnapshot["meetings"][number]
export type MovedMeeting = { readonly was: Meeting; readonly is: Meeting }

/** A task or shift. `meetingId`: the meeting that it follows. `instants`: when it begins, and when it ends or is due. */
export type StaffWork = {
  readonly ids: readonly string[]
  readonly meetingId: string | null
  readonly instants: readonly Date[]
  readonly isShift: boolean
}

/** The published meetings still to come whose time or room changes, or that are cancelled, deleted or restored. */
export const findMovedMeetings = (before: PlanSnapshot, after: PlanSnapshot, now: Date): MovedMeeting[] =>
  before.meetings
    .map((was) => ({ was, is: after.meetings.find(({ id }) => id === was.id) ?? { ...was, cancelled: true } }))
    .filter(({ was, is }) => [was, is].some(({ endsAt, cancelled }) => !cancelled && endsAt && new Date(endsAt) > now))
    .filter(({ was, is }) =>
      (["startsAt", "endsAt", "roomId", "cancelled"] as const).some((key) => was[key] !== is[key]),
    )

/**
 * The moves that each worker has to hear of besides their own news, by participation id: those of a day on which they have a shift
 * or a task without a meeting, and those of the parts of their task's meeting. `parentIds`: by the id of each part.
 */
export function listStaffNews(
  moved: readonly MovedMeeting[],
  work: readonly StaffWork[],
  parentIds: ReadonlyMap<string, string | null>,
  zone: Zone,
): Map<string, MovedMeeting[]> {
  const news = new Map<string, MovedMeeting[]>()
  const dated = work.map((item) => ({ ...item, days: item.instants.map((instant) => dayOf(instant, zone)) }))
  for (const move of moved) {
    const { was, is } = move
    const days = [was.startsAt, is.startsAt].filter((at) => at !== null).map((at) => dayOf(new Date(at), zone))
    const informed = new Set([
      ...[was, is].flatMap(({ attend, chair, speak, serve }) => [...attend, ...chair, ...speak, ...serve]),
      ...work.filter(({ meetingId }) => meetingId === is.id).flatMap(({ ids }) => ids),
    ])
    const concerned = dated.filter((item) =>
      item.isShift || item.meetingId === null
        ? item.days.some((day) => days.includes(day))
        : item.meetingId === parentIds.get(is.id),
    )
    for (const id of new Set(concerned.flatMap(({ ids }) => ids)))
      if (!informed.has(id)) news.set(id, [...(news.get(id) ?? []), move])
  }
  return news
}

/** The round of the messages that a version sends to staff. */
export const staffRound = (versionId: string): string => `staff:${versionId}`
