import { openChannels } from "@/lib/core/channels/queries"
import { closedOf } from "@/lib/core/events/queries/closed"
import type { DelegateActor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { senderAddress } from "@/lib/platform/mail"
import type { PublishedTask, TaskState } from "../rules/announced"
import { hasNewDeadline } from "../rules/news"
import { soonestFirst } from "../rules/order"
import { mayTakeBack, worksOn } from "../rules/task"
import type { TaskDto } from "../schema"
import { loadTaskStates } from "./task-states"
import { STILL_TO_DO, taskPageData, taskRecords } from "./tasks"

export type SheetTask = PublishedTask & {
  readonly isOwn: boolean
  readonly isMoved: boolean
  readonly mayReopen: boolean
}

/** The tasks on the sheet of a personal link. Those that its holder owns come first. */
export async function loadOwnSheet({ eventId, participationId, name }: DelegateActor): Promise<SheetTask[]> {
  const all = await taskPageData(eventId)
  const tasks = [...all.tasks, ...all.calledOff].filter((task) => worksOn(task, participationId))
  const ids = tasks.map(({ id }) => id)
  const [states, { closedIds }, facts] = await Promise.all([
    loadTaskStates(db(), eventId, ids),
    closedOf(eventId),
    db().heardFact.findMany({ where: { participationId, part: "tasks" }, select: { key: true, value: true } }),
  ])
  return tasks
    .filter(({ id }) => !states.get(id)?.calledOff)
    .map((task): SheetTask => {
      const state = states.get(task.id)
      const heard = facts.filter(({ key }) => key === task.id).map(({ value }) => value)
      return {
        ...task,
        startsAt: (state ?? task).startsAt,
        dueAt: (state ?? task).dueAt,
        meetingTitle: task.meetingTitle && (state?.meetingTitle ?? task.meetingTitle),
        meetingStart: state?.meetingStart ?? null,
        room: state?.room ?? "",
        isOwn: task.ownerId === participationId,
        isMoved: state !== undefined && hasNewDeadline(state, heard),
        mayReopen:
          task.ownerId !== null && mayTakeBack(task, name, { cancelled: state?.cancelled ?? false, closedIds }),
      }
    })
    .sort((a, b) => Number(b.isOwn) - Number(a.isOwn))
}

/** What is still to do in an event, with the times that its owners are told, soonest first. Callers check permissions. */
export async function loadPublishedToDo(eventId: string): Promise<PublishedTask[]> {
  const [{ tasks, calledOff }, states] = await Promise.all([taskPageData(eventId), loadTaskStates(db(), eventId)])
  return soonestFirst(
    [...tasks, ...calledOff].flatMap((task) => {
      const state = states.get(task.id)
      if (!state || state.isOver || state.calledOff || state.awaitsVersion || task.isMoot) return []
      const meetingTitle = task.meetingTitle && (state.meetingTitle ?? task.meetingTitle)
      return {
        ...task,
        startsAt: state.startsAt,
        dueAt: state.dueAt,
        meetingTitle,
        meetingStart: state.meetingStart,
        room: state.room,
      }
    }),
  )
}

/** Somebody's tasks for their calendar, and the number of published versions. Callers check permissions. */
export async function loadTaskCalendar(
  eventId: string,
  participationId: string,
): Promise<{ tasks: (TaskState & { revision: number })[]; version: number }> {
  const records = (await taskRecords(eventId)).filter((task) => worksOn(task, participationId))
  const states = await loadTaskStates(
    db(),
    eventId,
    records.map(({ id }) => id),
  )
  return {
    tasks: records.flatMap(({ id, revision }) => {
      const state = states.get(id)
      return state ? { ...state, revision } : []
    }),
    version: await db().planVersion.count({ where: { eventId, status: "PUBLISHED" } }),
  }
}

type Assigner = { readonly id: string; readonly name: string; readonly email: string | null }

/** The active account that gave the newest of these tasks to its owner. Callers check permissions. */
export async function loadAssigner(tasks: readonly Pick<TaskDto, "id">[], tx: Tx = db()): Promise<Assigner | null> {
  const [assigner] = await tx.$queryRaw<Assigner[]>`
    SELECT account.id, account."displayName" AS name, account.email FROM "Task" task JOIN "User" account ON account.id = task."assignerId"
    WHERE task.id = ANY(${tasks.map(({ id }) => id)}::text[]) AND account."disabledAt" IS NULL
    ORDER BY task."assignedAt" DESC NULLS LAST, task.id DESC LIMIT 1`
  return assigner ?? null
}

/** The address from which the office sends mail, unless it is plainly one that nobody reads. */
export async function loadOfficeMailbox(): Promise<string | null> {
  const mail = (await openChannels()).get("mail")
  const address = mail && senderAddress(mail.sign || undefined)
  return address && !/@localhost$|not?[-_.]?reply/i.test(address) ? address : null
}

/** Those of these places that own or help with tasks, each with its event and what is still to do. Callers check permissions. */
export async function loadSheetSummaries(
  participationIds: readonly string[],
): Promise<{ id: string; event: { id: string; shortTitle: string }; titles: string[] }[]> {
  const places = await db().participation.findMany({
    where: { id: { in: [...participationIds] }, OR: [{ ownedTasks: { some: {} } }, { helpedTasks: { some: {} } }] },
    select: {
      id: true,
      event: { select: { id: true, shortTitle: true } },
      ownedTasks: { where: STILL_TO_DO, select: { title: true }, orderBy: { dueAt: "asc" } },
      helpedTasks: { where: { task: STILL_TO_DO }, select: { task: { select: { title: true } } } },
    },
    orderBy: { event: { startsOn: "asc" } },
  })
  return places.map(({ id, event, ownedTasks, helpedTasks }) => ({
    id,
    event,
    titles: [...ownedTasks, ...helpedTasks.map(({ task }) => task)].map(({ title }) => title),
  }))
}
