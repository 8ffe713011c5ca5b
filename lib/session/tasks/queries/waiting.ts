import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { closedIn } from "@/lib/core/events/queries/closed"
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
  if (personId === null || !mayReadTasks(actor)) return []
  const soon = daysLater(now, DAYS_AHEAD, zone)
  // An owner need not be a member of the event.
  const foreign = { archivedAt: null, kind: { not: "office" }, members: { none: { userId: actor.id } } }
  const undone = await db().task.findMany({
    where: {
      ...STILL_TO_DO,
      event: { OR: [{ id: { in: [...events.keys()] } }, ...(actor.role === "ADMINISTRATOR" ? [] : [foreign])] },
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
      event: { select: { shortTitle: true } },
    },
    orderBy: [{ dueAt: "asc" }, { id: "asc" }],
  })
  if (undone.length === 0) return []
  const foreignIds = undone.map(({ eventId }) => eventId).filter((id) => !events.has(id))
  const closed = foreignIds.length > 0 ? await closedIn(foreignIds) : null
  const tasks = undone.filter(
    (task) => !hasLapsed(task, (events.get(task.eventId) ?? closed?.(task.eventId))?.closedIds ?? []),
  )
  const t = wordsFor(locale, "tasks")
  const common = { kind: t("waiting.kind"), href: "/my-tasks", marks: "myTasks" }
  const due = tasks
    .filter(({ dueAt }) => dueAt !== null && dueAt <= soon)
    .map(({ id, eventId, title: sentence, standard, dueAt, event }): WaitingItem => {
      const detail = standard || event.shortTitle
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
      due: open[0]?.dueAt ?? events.get(eventId)?.due ?? now,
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
