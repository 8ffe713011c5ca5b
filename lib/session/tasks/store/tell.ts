import type { Writing } from "@/lib/core/contracts/change"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { type DueMessages, sendDue } from "@/lib/core/notices/store/send-due"
import { actorId } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { differenceMessage } from "@/lib/session/itineraries/queries/difference-message"
import type { Difference } from "@/lib/session/itineraries/rules/arrangements"
import { loadTaskStates } from "../queries/task-states"
import { asAnnounced, isAnnounced, isUpToDate, type TaskState } from "../rules/announced"
import { heardOfTask, taskNews } from "../rules/news"
import { storeAnnouncements } from "./announcements"
import { followFinishedWork } from "./finished-work"

/** A task before, and as it is announced. One of the two is missing for a new or a deleted task. */
type TaskStep = { readonly was?: TaskState; readonly is?: TaskState }

/** One message to each person for whom these steps are news. Its mark stores what is announced. */
export function taskMessages({ tx, actor, event, now }: Writing, steps: readonly TaskStep[]): DueMessages {
  const announced = steps.flatMap(({ is }) => is ?? [])
  const news = new Map<string, Difference[]>()
  for (const { was, is } of steps)
    for (const id of new Set(
      [was?.ownerId, is?.ownerId, is?.leaderId, was?.helperIds, is?.helperIds].flatMap((reader) => reader ?? []),
    ))
      for (const line of taskNews(is, id, was && heardOfTask(was, is, id), event, now))
        news.set(id, [...(news.get(id) ?? []), line])
  // The office's list is named after its duty, of which a task is no part.
  const shortTitle = event.id === OFFICE_ID ? wordsFor(officeLocale(), "tasks")("remind.ofOffice") : event.shortTitle
  const key = `task:${event.id}:${newId()}`
  const telling = {
    ...differenceMessage("tasks", event.zone, news),
    event: { ...event, shortTitle },
    key,
    to: [...news.keys()],
    madeBy: [actorId(actor)],
  }
  return { toPeople: [telling], mark: () => storeAnnouncements(tx, announced, now) }
}

export async function announceTasks(writing: Writing, steps: readonly TaskStep[]): Promise<void> {
  if (steps.length > 0) await sendDue(writing.tx, taskMessages(writing, steps), writing.now)
}

const NEWS = ["ownerId", "startsAt", "dueAt", "helperIds", "cardsKey"] as const

/**
 * Announces the new owners, helpers, deadlines and card moves of the tasks `ids`, which have just been written. Unless it `isUrgent`, a task that nobody
 * knows of waits for the job, which gathers an owner's tasks into one message. The actor's own count as announced.
 */
export async function announceWritten(
  writing: Writing,
  before: ReadonlyMap<string, TaskState>,
  ids: readonly string[],
  isUrgent: boolean,
): Promise<void> {
  const { tx, actor, event, now } = writing
  const after = await loadTaskStates(tx, event.id, ids)
  const where = { eventId: event.id, person: { users: { some: { id: actorId(actor) } } } }
  const own = await tx.participation.findFirst({ where, select: { id: true } })
  const steps = ids
    .map((id) => ({ was: before.get(id), is: after.get(id) }))
    .filter(({ was, is }) => !(is ?? was)?.isOver && !is?.awaitsVersion)
    .filter(({ was, is }) => !isSame(was && pick(was, NEWS), is && pick(is, NEWS)))
    .filter(({ was, is }) => isUrgent || (was && isAnnounced(was)) || (own && is?.ownerId === own.id))
    .map(({ was, is }) => ({ was, is: is && asAnnounced(is, now) }))
  await announceTasks(writing, steps)
}

/** Tells the owners who count on a task that its meeting has moved, is cancelled or is restored, without waiting for the job. */
export async function announceMeetingChange(writing: Writing): Promise<void> {
  const steps: TaskStep[] = []
  for (const was of (await loadTaskStates(writing.tx, writing.event.id)).values()) {
    const followed = await followFinishedWork(writing, was)
    if (followed) steps.push({ was, is: followed })
    else if (!was.isOver && isAnnounced(was) && !isUpToDate(was)) steps.push({ was, is: asAnnounced(was, writing.now) })
  }
  await announceTasks(writing, steps)
}

/** Reads the tasks before meetings are deleted with them. Call the result afterwards, to tell the owners of those that are lost. */
export async function watchLostTasks(writing: Writing): Promise<() => Promise<void>> {
  const { tx, event } = writing
  const before = await loadTaskStates(tx, event.id)
  return async () => {
    const rows = await tx.task.findMany({ where: { eventId: event.id }, select: { id: true } })
    const present = new Set(rows.map(({ id }) => id))
    const lost = [...before.keys()].filter((id) => !present.has(id))
    if (lost.length > 0) await announceWritten(writing, before, lost, false)
  }
}
