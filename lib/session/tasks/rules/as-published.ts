import { type LeadContext, movedDeadlines } from "@/lib/core/events/rules/lead-time"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { minutesOrNull } from "@/lib/kernel/interval"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { TaskRecord } from "../schema"

/** What a task is for. `meetingId` is also set for a task of a small meeting that names only its event. */
export type Occasion = {
  readonly meetingId: string | null
  readonly title: string | null
  readonly cancelled: boolean
  readonly start: Date | null
  readonly roomId: string | null
  readonly room: string
  readonly firstDay: string
}

/** The occasion as it was published. A meeting that was never published stays as the draft has it, for its tasks are given directly. */
export function publishedOccasion(drafted: Occasion, { event, meetings, rooms }: PlanSnapshot): Occasion {
  const meeting = meetings.find(({ id }) => id === drafted.meetingId)
  if (!meeting) return { ...drafted, firstDay: event.startsOn }
  const { title, cancelled, startsAt, roomId } = meeting
  const room = rooms.find(({ id }) => id === roomId)
  const start = startsAt === null ? null : new Date(startsAt)
  return { ...drafted, title, cancelled, start, roomId, room: room ? roomTitle(room) : "", firstDay: event.startsOn }
}

/** The deadlines that differ at the published times of their meetings, by task. `draft`: the draft's meetings, with the published days. */
export function publishedDeadlines(
  tasks: readonly TaskRecord[],
  draft: LeadContext,
  plan: PlanSnapshot,
): Map<string, string> {
  const published = new Map(plan.meetings.map((meeting) => [meeting.id, meeting]))
  const meetings = draft.meetings.map((meeting) => {
    const own = published.get(meeting.id)
    return own
      ? { id: own.id, from: minutesOrNull(own.startsAt), to: minutesOrNull(own.endsAt), cancelled: own.cancelled }
      : { ...meeting, cancelled: true }
  })
  const open = tasks
    .filter(({ status }) => status !== "DONE")
    .map((task) => ({ ...task, dueAt: task.dueAt === null ? null : new Date(task.dueAt) }))
  return new Map(
    movedDeadlines(open, draft.meetings, { ...draft, meetings }).map(({ id, dueAt }) => [id, dueAt.toISOString()]),
  )
}
