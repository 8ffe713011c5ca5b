import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { clock } from "@/lib/platform/clock"
import { type IcsEntry, writeIcs } from "@/lib/platform/ics"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { loadTaskCalendar } from "@/lib/session/tasks/queries/own-sheet"
import { loadOwnCalendar } from "@/lib/workflows/personal-page/queries/schedule"

/** A task without a start stands in the calendar for so many minutes before its deadline. */
const MINUTES = 15

/** Somebody's shifts, and the deadlines of what they own or help with, as a calendar. Finished tasks leave it; those of a cancelled meeting are cancelled. */
export const GET = route({}, async (_: Request, { params }: { params: Promise<{ link: string }> }) => {
  const delegate = await delegateByToken((await params).link, "tasks")
  if (!delegate) return new Response(null, { status: 404 })
  const t = wordsFor(delegate.language, "tasks")
  const { eventId, participationId } = delegate
  const { tasks, version } = await loadTaskCalendar(eventId, participationId)
  const entries = tasks.flatMap((task): IcsEntry[] => {
    if (!task.dueAt || task.status === "DONE" || task.backupId === participationId) return []
    const end = new Date(task.dueAt)
    const start = new Date(task.startsAt ?? end.getTime() - MINUTES * 60_000)
    const times = { start, end, stamp: clock.now(), alarmMinutes: MINUTES }
    return [
      {
        ...times,
        uid: `task-${task.id}@huiwu`,
        // A deadline also changes when its meeting is published.
        sequence: task.revision + version,
        title: task.title,
        place: task.meetingId ? (task.meetingTitle ?? "") : "",
        text: task.standard,
        kind: t(`areas.${task.area}`),
        cancelled: task.calledOff,
      },
    ]
  })
  const { entries: shifts } = await loadOwnCalendar(delegate.participationId, delegate.language, clock.now())
  return new Response(writeIcs(t("sheet.title", { name: delegate.name }), [...shifts, ...entries]), {
    headers: { "Content-Type": "text/calendar; charset=utf-8", "Cache-Control": "private, no-cache" },
  })
})
