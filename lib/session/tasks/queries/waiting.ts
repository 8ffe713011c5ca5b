import type { Waiting, WaitingItem } from "@/lib/core/contracts/waiting"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayReadTasks } from "../policy"
import { dueSoonLimit } from "../rules/attention"
import { acceptOwnTasks } from "../store/work"
import { loadIdleTasks } from "./idle"
import { NAMED, plannedWork } from "./planned-work"
import { STILL_TO_DO } from "./tasks"

/** The user's own tasks that are due soon, and those that they have yet to accept. */
const ownWork: Waiting = async ({ actor, now, locale, zone, personId, events }) => {
  if (personId === null || !mayReadTasks(actor)) return []
  const soon = dueSoonLimit(now, zone)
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
      title: true,
      standard: true,
      status: true,
      needsAccepting: true,
      dueAt: true,
      event: { select: { shortTitle: true } },
    },
    orderBy: [{ dueAt: "asc" }, { id: "asc" }],
  })
  if (undone.length === 0) return []
  const { moot, deferred } = await loadIdleTasks([...new Set(undone.map(({ eventId }) => eventId))], now)
  const tasks = undone.filter(({ id }) => !moot.has(id) && !deferred.has(id))
  const t = wordsFor(locale, "tasks")
  const common = { kind: t("waiting.kind"), href: "/my-tasks", marks: "myTasks" }
  const dueSoon = groupedBy(
    tasks.filter(({ dueAt }) => dueAt !== null && dueAt <= soon),
    ({ eventId }) => eventId,
  )
  const due = [...dueSoon].flatMap(([eventId, own]): WaitingItem[] => {
    const row = { ...common, button: t("waiting.work"), eventId }
    if (own.length <= NAMED)
      return own.map(({ id, title: sentence, standard, dueAt, event }) => {
        return { ...row, code: "task_due", id, due: dueAt, sentence, detail: standard || event.shortTitle }
      })
    const titles = own.slice(0, NAMED).map(({ title }) => title)
    const sentence = t("waiting.own", { count: own.length })
    const detail = t("waiting.some", { tasks: listed(titles, locale), more: own.length - NAMED })
    return [{ ...row, code: "tasks_due", id: eventId, due: own[0]?.dueAt ?? null, sentence, detail }]
  })
  const assigned = groupedBy(
    tasks.filter(({ status, needsAccepting }) => status === "OPEN" && needsAccepting),
    ({ eventId }) => eventId,
  )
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

export const waiting: Waiting = async (input) => (await Promise.all([ownWork(input), plannedWork(input)])).flat()
