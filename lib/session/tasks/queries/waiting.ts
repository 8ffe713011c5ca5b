import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { eventIn } from "@/lib/core/events/queries/current"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { daysLater } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadTasks } from "../policy"
import { hasLapsed, tasksNeedAccepting } from "../rules/task"
import { acceptOwnTasks } from "../store/work"
import { loadTaskAssembly } from "./staff"
import { STILL_TO_DO } from "./tasks"

/** A task is listed from so many days before its deadline. */
const DAYS_AHEAD = 3
const NAMED = 3

/** The user's own tasks that are due soon, and those that they have yet to accept. Of a closed meeting, only what follows it. */
export const waiting: Waiting = async ({ actor, now, locale, zone, personId, events }) => {
  if (personId === null || events.size === 0 || !mayReadTasks(actor)) return []
  const soon = daysLater(now, DAYS_AHEAD, zone)
  const undone = await db().task.findMany({
    where: {
      ...STILL_TO_DO,
      eventId: { in: [...events.keys()] },
      owner: { personId },
      OR: [{ status: "OPEN" }, { dueAt: { lte: soon } }],
    },
    select: {
      id: true,
      eventId: true,
      meetingId: true,
      stage: true,
      title: true,
      standard: true,
      status: true,
      dueAt: true,
    },
    orderBy: [{ dueAt: "asc" }, { id: "asc" }],
  })
  if (undone.length === 0) return []
  const tasks = undone.filter((task) => !hasLapsed(task, eventIn(events, task.eventId).closedIds))
  const t = wordsFor(locale, "tasks")
  const common = { kind: t("waiting.kind"), href: "/my-tasks", marks: "myTasks" }
  const due = tasks
    .filter(({ dueAt }) => dueAt !== null && dueAt <= soon)
    .map(({ id, eventId, title: sentence, standard, dueAt }): WaitingItem => {
      const detail = standard || eventIn(events, eventId).shortTitle
      return { ...common, code: "task_due", id, due: dueAt, sentence, detail, button: t("waiting.work"), eventId }
    })
  const assigned = groupedBy(
    tasks.filter(({ status }) => status === "OPEN"),
    ({ eventId }) => eventId,
  )
  for (const eventId of assigned.keys())
    if (!tasksNeedAccepting(await loadTaskAssembly(eventId))) assigned.delete(eventId)
  const toAccept = [...assigned].map(
    ([eventId, open]): WaitingItem => ({
      ...common,
      code: "tasks_to_accept",
      id: `${eventId} ${open.length}`,
      due: open[0]?.dueAt ?? eventIn(events, eventId).due,
      sentence: t("waiting.toAccept", { count: open.length }),
      detail: listed(
        open.slice(0, NAMED).map(({ title }) => title),
        locale,
      ),
      button: t("waiting.accept"),
      eventId,
      press: { done: t("accepted"), settle: () => acceptOwnTasks(actor, { eventId }, now) },
    }),
  )
  return [...toAccept, ...due]
}
