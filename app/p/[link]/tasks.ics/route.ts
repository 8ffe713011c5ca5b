import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { clock } from "@/lib/platform/clock"
import { type IcsEntry, writeIcs } from "@/lib/platform/ics"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { taskPageData } from "@/lib/session/tasks/queries/tasks"
import { worksOn } from "@/lib/session/tasks/rules/task"

/** A task stands in the calendar for so many minutes before its deadline. */
const MINUTES = 15

/** The deadlines of what somebody owns or helps with, as a calendar. Finished tasks leave it; those of a cancelled meeting are cancelled. */
export const GET = route({}, async (_: Request, { params }: { params: Promise<{ link: string }> }) => {
  const delegate = await delegateByToken((await params).link, { forTasks: true })
  if (!delegate) return new Response(null, { status: 404 })
  const t = wordsFor(delegate.language, "tasks")
  const { tasks, calledOff } = await taskPageData(delegate.eventId)
  const own = [...tasks, ...calledOff].filter((task) => worksOn(task, delegate.participationId))
  const entries = own.flatMap((task): IcsEntry[] => {
    if (!task.dueAt || task.status === "DONE" || task.backupId === delegate.participationId) return []
    const end = new Date(task.dueAt)
    const times = { start: new Date(end.getTime() - MINUTES * 60_000), end, stamp: clock.now(), alarmMinutes: MINUTES }
    return [
      {
        ...times,
        uid: `task-${task.id}@huiwu`,
        sequence: task.revision,
        title: task.title,
        place: task.meetingTitle,
        text: task.standard,
        kind: t(`areas.${task.area}`),
        cancelled: calledOff.includes(task),
      },
    ]
  })
  return new Response(writeIcs(t("sheet.title", { name: delegate.name }), entries), {
    headers: { "Content-Type": "text/calendar; charset=utf-8", "Cache-Control": "private, no-cache" },
  })
})
