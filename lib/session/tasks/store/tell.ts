import type { Writing } from "@/lib/core/contracts/change"
import { eventFor } from "@/lib/core/events/queries/access"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { type DueMessages, sendDue } from "@/lib/core/notices/store/send-due"
import { actorId, THE_PROGRAM } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { differenceMessage } from "@/lib/session/itineraries/queries/difference-message"
import type { Difference } from "@/lib/session/itineraries/rules/arrangements"
import { loadTaskStates } from "../queries/task-states"
import { asSent, isAnnounced, marksAfter, type TaskState } from "../rules/announced"
import { heardOfTask, taskNews } from "../rules/news"
import { followFinishedWork } from "./finished-work"
import { storeMarks } from "./marks"

/** A task before, and as it is sent. One of the two is missing for a new or a deleted task. `readerIds`: only these people hear of it. */
type TaskStep = { readonly was?: TaskState; readonly is?: TaskState; readonly readerIds?: readonly string[] }

/** The rounds of the messages about tasks that a transaction has queued. */
const roundsIn = new WeakMap<Tx, readonly string[]>()

const readersOf = ({ was, is, readerIds }: TaskStep): readonly string[] =>
  readerIds ?? [
    ...new Set([was?.ownerId, is?.ownerId, is?.leaderId, was?.helperIds, is?.helperIds].flatMap((id) => id ?? [])),
  ]

/** One message to each person for whom these steps are news. Its mark stores the tasks' marks. */
export function taskMessages(
  { tx, actor, event, now }: Writing,
  steps: readonly TaskStep[],
  waitSeconds?: number,
): DueMessages {
  const news = new Map<string, Difference[]>()
  for (const step of steps)
    for (const id of readersOf(step))
      for (const line of taskNews(step.is, id, step.was && heardOfTask(step.was, step.is, id), event, now))
        news.set(id, [...(news.get(id) ?? []), line])
  // The office's list is named after its duty, of which a task is no part.
  const shortTitle = event.id === OFFICE_ID ? wordsFor(officeLocale(), "tasks")("remind.ofOffice") : event.shortTitle
  const key = `task:${event.id}:${newId()}`
  roundsIn.set(tx, [...(roundsIn.get(tx) ?? []), key])
  const telling = {
    ...differenceMessage("tasks", event.zone, news),
    event: { ...event, shortTitle },
    key,
    to: [...news.keys()],
    madeBy: [actorId(actor)],
    waitSeconds,
  }
  const sent = steps.flatMap(({ is }) => is ?? [])
  return { toPeople: [telling], mark: () => storeMarks(tx, sent) }
}

export async function announceTasks(writing: Writing, steps: readonly TaskStep[], waitSeconds?: number): Promise<void> {
  if (steps.length > 0) await sendDue(writing.tx, taskMessages(writing, steps, waitSeconds), writing.now)
}

/**
 * A part of the watched work may have told people already, in these `rounds`. Their messages then start from what they knew before all
 * of it, and they get no second one.
 */
async function joinRounds(tx: Tx, rounds: readonly string[], steps: readonly TaskStep[]): Promise<readonly TaskStep[]> {
  if (rounds.length === 0 || steps.length === 0) return steps
  const known = steps.flatMap((step) =>
    readersOf(step).map((id) => ({
      id,
      key: (step.was ?? step.is)?.id,
      value: step.was && heardOfTask(step.was, step.is, id),
    })),
  )
  const joined = await tx.$queryRaw<{ id: string; key: string }[]>`
    UPDATE "HeardFact" fact SET value = known.value
    FROM json_to_recordset(${JSON.stringify(known)}::json) known(id text, key text, value jsonb)
    WHERE fact."participationId" = known.id AND fact.round = ANY(${rounds}) AND fact.key = known.key RETURNING known.id, known.key`
  const pairs = new Set(joined.map(({ id, key }) => id + key))
  return steps.map((step) => ({
    ...step,
    readerIds: readersOf(step).filter((id) => !pairs.has(id + (step.was ?? step.is)?.id)),
  }))
}

const NEWS = ["ownerId", "helperIds", "startsAt", "dueAt", "calledOff", "occasion"] as const

type Watch = {
  /** The tasks that are written, new ones included. Without it: all that somebody counts on or has finished. */
  readonly ids?: readonly string[]
  /** New owners hear at once. Otherwise a task that nobody knows of waits for the job, which gathers an owner's tasks. */
  readonly isUrgent?: boolean
  /** Finished work follows its meeting too. */
  readonly followsFinished?: boolean
  readonly waitSeconds?: number
}

/** The changes since `before` that have to be told. The other tasks only lose the marks that no longer apply. */
async function findSteps(
  writing: Writing,
  before: ReadonlyMap<string, TaskState>,
  ids: readonly string[],
  watch: Watch,
): Promise<readonly TaskStep[]> {
  const { tx, actor, event, now } = writing
  const after = await loadTaskStates(tx, event.id, ids)
  const where = { eventId: event.id, person: { users: { some: { id: actorId(actor) } } } }
  const own = watch.ids && (await tx.participation.findFirst({ where, select: { id: true } }))
  // A version changes card moves too, but their tasks are then written, which tells them.
  const news = (task?: TaskState): unknown => task && [pick(task, NEWS), watch.ids && task.cardsKey]
  const steps: TaskStep[] = []
  const reset: TaskState[] = []
  for (const id of ids) {
    const was = before.get(id)
    const read = after.get(id)
    // If the marks differ, a watch inside this one has seen to them.
    const is =
      watch.ids && was && read && isSame(was.marks, read.marks) ? { ...read, marks: marksAfter(was, read) } : read
    const followed = is && watch.followsFinished && (await followFinishedWork(writing, is))
    const isNews = !(is ?? was)?.isOver && !is?.awaitsVersion && !isSame(news(was), news(is))
    const isDue = watch.isUrgent || (was && isAnnounced(was)) || (own && is?.ownerId === own.id)
    if (followed) steps.push({ was, is: followed })
    else if (isNews && isDue) steps.push({ was, is: is && asSent(is, now, was) })
    else if (is && !isSame(is.marks, read?.marks)) reset.push(is)
  }
  await storeMarks(tx, reset)
  return steps
}

/**
 * Every write that can change a task's people, times or meeting goes between this and its `tell`, which passes what people knew
 * `before` to their messages. Watches may lie inside each other. The event is locked.
 */
export async function watchTasks(
  writing: Writing,
  watch: Watch = {},
): Promise<{ before: ReadonlyMap<string, TaskState>; tell: () => Promise<void> }> {
  const { tx, event } = writing
  const where = { eventId: event.id, OR: [{ sentAt: { not: null } }, { status: { not: "OPEN" as const } }] }
  const ids = watch.ids ?? (await tx.task.findMany({ where, select: { id: true } })).map(({ id }) => id)
  if (ids.length === 0) return { before: new Map(), tell: async () => {} }
  const before = await loadTaskStates(tx, event.id, ids)
  const earlier = roundsIn.get(tx)?.length ?? 0
  const tell = async (): Promise<void> => {
    // The work may have changed the event's days, or deleted it.
    const present = watch.ids ? event : (await eventFor(THE_PROGRAM, event.id, tx))?.event
    if (!present) return
    const written = { ...writing, event: present }
    const steps = await findSteps(written, before, watch.ids ?? [...before.keys()], watch)
    await announceTasks(written, await joinRounds(tx, roundsIn.get(tx)?.slice(earlier) ?? [], steps), watch.waitSeconds)
  }
  return { before, tell }
}
