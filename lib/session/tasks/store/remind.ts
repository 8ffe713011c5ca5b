import { closedOf } from "@/lib/core/events/queries/closed"
import { type EventHead, OFFICE_ID } from "@/lib/core/events/schema"
import { inEventAs } from "@/lib/core/events/store/lock"
import { tellPeople } from "@/lib/core/notices/store/tell-people"
import { listedPeople } from "@/lib/core/people/queries/participants"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { db, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayPlanTasks } from "../policy"
import { taskRecords } from "../queries/tasks"
import { loadUnaddressedTaskIds } from "../queries/unaddressed"
import { remindersFor } from "../rules/reminders"
import { dueText, hasLapsed, isCalledOff, peopleOfTask } from "../rules/task"

/** Days after an event for which its tasks are followed up. */
const FOLLOWED = 180
type Told = Record<string, number>

async function remindIn(tx: Tx, event: EventHead, now: Date, taskIds?: string[]): Promise<number> {
  const eventId = event.id
  const rows = await tx.task.findMany({
    where: { eventId, status: { not: "DONE" }, ...(taskIds && { id: { in: taskIds } }) },
    select: { id: true, told: true, meeting: { select: { title: true, cancelledAt: true } } },
  })
  const state = new Map(
    rows.map((row) => [
      row.id,
      { told: row.told as Told, meeting: row.meeting?.title, cancelled: Boolean(row.meeting?.cancelledAt) },
    ]),
  )
  const { closedIds } = await closedOf(eventId, tx)
  const due = (await taskRecords(eventId, tx)).flatMap((task) => {
    const known = state.get(task.id)
    if (!known || hasLapsed(task, closedIds)) return []
    const reminders = remindersFor({ ...task, calledOff: isCalledOff(task, known) }, known.told, event, now)
    return reminders.map((reminder) => ({ ...reminder, ...known, task }))
  })
  if (due.length === 0) return 0
  const people = await listedPeople(eventId, tx, [...new Set(due.flatMap(({ task }) => peopleOfTask(task)))])
  const byPerson = groupedBy(due, ({ to }) => to)
  // A task of the office has no event or meeting to say what it is for, and is no part of the duty after which that list is named.
  const ofOffice = eventId === OFFICE_ID
  const head = ofOffice ? { ...event, shortTitle: wordsFor(officeLocale(), "tasks")("remind.ofOffice") } : event
  const words = (locale: Locale, id: string) => {
    const t = wordsFor(locale, "tasks")
    const byTask = [...groupedBy(byPerson.get(id) ?? [], ({ task }) => task)]
    const lines = byTask.map(([task, reasons]) => {
      const owner = task.ownerId === id ? "" : people.find((person) => person.id === task.ownerId)?.name
      const why = listed(
        reasons.map((reason) => t(`remind.${reason.why}`)),
        locale,
      )
      return [why, task.title, ofOffice ? task.standard : reasons[0]?.meeting, dueText(task, event.zone, locale), owner]
        .filter(Boolean)
        .join(" · ")
    })
    return { title: t("remind.title"), body: t("remind.body"), lines, about: byTask.map(([task]) => task.id) }
  }
  for (const { told, mark } of due) told[mark] = now.getTime()
  const marks = JSON.stringify(Object.fromEntries(due.map(({ task, told }) => [task.id, told])))
  await tx.$executeRaw`UPDATE "Task" SET told = value FROM jsonb_each(${marks}::jsonb) WHERE id = key`
  return (
    await tellPeople(tx, head, { key: `task:${eventId}:${now.toISOString()}`, to: [...byPerson.keys()], words }, now)
  ).mails
}

/** Lists new owners without an address under 待通知 at once, so that the organiser can copy their message. Mails wait for the job. */
export async function listUnaddressedOwners(eventId: string, now: Date): Promise<void> {
  const taskIds = await loadUnaddressedTaskIds(eventId)
  if (taskIds.length > 0)
    await inEventAs(THE_PROGRAM, eventId, mayPlanTasks, async (tx, event) =>
      accept(await remindIn(tx, event, now, taskIds)),
    )
}

/** Puts one mail into the outbox for everybody who is to be told about tasks. Safe on several servers. Returns their number. */
export async function remindOfTasks(now: Date): Promise<number> {
  const where = {
    archivedAt: null,
    OR: [{ kind: "office" }, { endsOn: { gte: dayAfter(dayOf(now, "UTC"), -FOLLOWED) } }],
    tasks: { some: { status: { not: "DONE" as const }, ownerId: { not: null } } },
  }
  let mails = 0
  for (const { id } of await db().event.findMany({ where, select: { id: true } })) {
    const done = await inEventAs(THE_PROGRAM, id, mayPlanTasks, async (tx, event) =>
      accept(await remindIn(tx, event, now)),
    )
    if (done.ok) mails += done.value
  }
  return mails
}
