import { z } from "zod"
import type { AnswerLine, CardsToMove, Change, Named, Responder, Said, Writing } from "@/lib/core/contracts/change"
import { successorOf } from "@/lib/core/contracts/roles"
import { wordsOf } from "@/lib/core/contracts/words"
import { unnoted } from "@/lib/core/undo-steps/store/keep-step"
import { groupedBy } from "@/lib/kernel/grouped"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inEveryLanguage, textIn, type Worded } from "@/lib/kernel/worded"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { loadCardTaskHistory } from "../queries/card-moves"
import {
  type CardTask,
  listMoves,
  loadIsPrinted,
  loadOpenCardTasks,
  planCardTasks,
  planPublishedCardTasks,
} from "../queries/card-tasks"
import { taskRecords } from "../queries/tasks"
import { areCardsInPlace } from "../rules/card-moves"
import { blankTask } from "../rules/task"
import type { TaskRecord } from "../schema"
import { taskRolesOf } from "./task-roles"
import { writeTasks } from "./write"

const say = wordsOf("tasks")
const keptIds = z.array(z.string())

/** The tasks for name cards that the absent person owns, each with whom it passes to; null for one that is finished or stays open. */
async function heirsOf(change: Change, tx: Tx): Promise<Map<string, Named | null>> {
  const { absence, event } = change
  if (!absence) return new Map()
  const roles = await taskRolesOf(absence, change, tx)
  const where = {
    eventId: event.id,
    ownerId: absence.person.id,
    OR: [{ kind: "NAME_CARDS" }, { oneOff: true, area: "cards" }],
  }
  return new Map(
    (await tx.task.findMany({ where, select: { id: true } })).map(({ id }) => {
      const role = roles.find(({ key }) => key === `owner ${id}`)
      return [id, role ? successorOf(change, role) : null]
    }),
  )
}

function saidOf(tasks: readonly CardTask[], zone: string): Said {
  const words = ({ title, owner, dueAt }: CardTask, key: "line" | "updated" | "ended" | "told"): Worded =>
    say((t, locale) =>
      t(`onChange.cards.${key}`, {
        title: textIn(title, locale),
        owner: owner?.name ?? t("onChange.cards.noOwner"),
        due: dueAt ? dayAndTime(dueAt, zone, locale) : "none",
      }),
    )
  return {
    lines: tasks.map(
      (task): AnswerLine => ({
        key: `cards ${task.key}`,
        words: words(task, task.steps.length === 0 ? "ended" : task.openIds.length > 0 ? "updated" : "line"),
        tone: task.owner || task.steps.length === 0 ? undefined : "warning",
      }),
    ),
    // For the record of the change. The task announces itself when it is written.
    told: tasks.flatMap((task) =>
      task.owner && task.steps.length > 0 ? { id: task.owner.id, part: "tasks", words: words(task, "told") } : [],
    ),
  }
}

/** Creates or updates these tasks, and deletes those that they replace or whose moves cancel out. Returns the ids of those that stand. */
async function raise({ tx, actor, event, now }: Writing, planned: readonly CardTask[]): Promise<Outcome<string[]>> {
  const openIds = planned.flatMap((task) => task.openIds)
  const tasks = openIds.length > 0 ? await taskRecords(event.id, tx, openIds) : []
  const wanted = planned
    .filter(({ steps }) => steps.length > 0)
    .map(({ openIds: [openId], meetingId, title, owner, dueAt, leadMinutes, steps, hasNews }) => {
      const known = tasks.find(({ id }) => id === openId)
      const record: TaskRecord = {
        ...(known ?? { ...blankTask(newId()), area: "cards", priority: 1 }),
        meetingId,
        title: textIn(title, officeLocale()),
        // An absent owner's task is passed on with their other roles.
        ownerId: known?.ownerId ?? owner?.id ?? null,
        ...((hasNews || !known) && {
          status: "OPEN",
          assignedAt: now.toISOString(),
          acceptedAt: null,
          doneAt: null,
          result: "",
        }),
        dueAt: dueAt?.toISOString() ?? null,
        leadDays: null,
        leadMinutes,
      }
      return { record, steps, action: known ? "task.update" : "task.create" }
    })
  const ids = wanted.map(({ record }) => record.id)
  const open = { tx, event, tasks, now }
  const drop = openIds.filter((id) => !ids.includes(id))
  const dropped = await writeTasks(open, actor, "task.delete", { drop, isDerived: true })
  if (!dropped.ok) return dropped
  for (const [action, own] of groupedBy(wanted, (task) => task.action)) {
    const put = own.map(({ record }) => record)
    const cards = new Map(own.map(({ record, steps }) => [record.id, [...steps]]))
    const written = await writeTasks(open, actor, action, { put, cards, isUrgent: true, isDerived: true })
    if (!written.ok) return written
  }
  return accept(ids)
}

/** `raise`, outside the step for undo. */
async function raiseUnnoted(writing: Writing, tasks: readonly CardTask[]): Promise<Outcome<null>> {
  const raised = tasks.length > 0 ? await unnoted(writing.tx, () => raise(writing, tasks)) : accept(null)
  return raised.ok ? accept(null) : raised
}

/** Raises no new task that nobody would own. */
async function raiseForOwners(writing: Writing, subject: Named, cards: readonly CardsToMove[]): Promise<Outcome<null>> {
  const { tx, event, now } = writing
  const all = await planCardTasks({ event, now, subject, cards }, subject.id ? "move" : "reseat", tx)
  return raiseUnnoted(
    writing,
    all.filter(({ owner, openIds }) => owner !== null || openIds.length > 0),
  )
}

/** Asks the owner of the printed cards to change those of places that have a new holder. Callers check permissions. */
export async function raiseCardTasksForHolders(writing: Writing, ids: readonly string[]): Promise<Outcome<null>> {
  const { tx, event, now } = writing
  const plans = await tx.seatingPlan.findMany({
    where: { eventId: event.id, meeting: { cancelledAt: null, endsAt: { gt: now } } },
    select: { id: true, hallFromId: true, meetingId: true, meeting: { select: { startsAt: true } } },
  })
  const places = await tx.participation.findMany({
    where: { id: { in: [...ids] } },
    select: { id: true, person: { select: { name: true } }, seats: { select: { planId: true, seatId: true } } },
  })
  const isOnStage = (seatId: string): boolean => seatId.startsWith("stage/")
  for (const { id, person, seats } of places) {
    const cards = plans.flatMap((plan): CardsToMove[] => {
      const seat =
        seats.find(({ planId }) => planId === plan.id) ??
        seats.find(({ planId, seatId }) => planId === plan.hallFromId && !isOnStage(seatId))
      if (!seat) return []
      const moves = [{ participationId: id, from: seat.seatId, to: seat.seatId }]
      const startsAt = plan.meeting.startsAt?.toISOString() ?? null
      return [{ meetingId: plan.meetingId, startsAt, moves }]
    })
    const raised = await raiseForOwners(writing, { id, name: person.name }, cards)
    if (!raised.ok) return raised
  }
  return accept(null)
}

/** Asks the owners of the printed cards to move these. Callers check permissions. */
export const raiseCardTasksForSeats = (writing: Writing, cards: readonly CardsToMove[]): Promise<Outcome<null>> =>
  raiseForOwners(writing, { id: "", name: "" }, cards)

/** Tells the owners of printed cards of the moves that have waited for this `plan`. Callers check permissions. */
export async function publishCardMoves(writing: Writing, plan: PlanSnapshot): Promise<Outcome<null>> {
  return raiseUnnoted(writing, await planPublishedCardTasks(writing, plan))
}

/** The tasks for moving the name cards, and for putting them back. Keeps their ids. Whoever moves the cards at once needs none. */
export const cardTasks: Responder = {
  title: () => say((t) => t("title")),
  page: "tasks",
  async answer(change, tx) {
    if (change.cards.length === 0) return { lines: [] }
    const cause = { ...change, heirs: await heirsOf(change, tx), isDraft: true }
    const all = await planCardTasks(cause, "move", tx)
    const isDeclined = (key: string): boolean => change.chosen(`cards ${key}`) === ""
    const wanted = all.filter(({ key }) => !isDeclined(key))
    return {
      lines: saidOf(all, change.event.zone).lines.map((line) => ({ ...line, ticked: change.chosen(line.key) !== "" })),
      told: saidOf(wanted, change.event.zone).told,
      async apply(applying) {
        // Planned again, because another part of the same change may have raised or passed on a task meanwhile.
        const planned = await planCardTasks({ ...cause, isDeclined }, "move", applying.tx)
        return raise(applying, planned)
      },
    }
  },
  async undo(undoing, kept) {
    const { tx, actor, event, now } = undoing
    const undoneIds = keptIds.parse(kept)
    const tasks = await taskRecords(event.id, tx, undoneIds)
    const open = await loadOpenCardTasks(event.id, tx)
    // A task may have no recorded moves, such as one from an event file.
    const unrecorded = tasks.filter(({ id, status }) => status !== "DONE" && !open.some((task) => task.id === id))
    const drop = unrecorded.map(({ id }) => id)
    const dropped = await writeTasks({ tx, event, tasks, now }, actor, "task.delete", { drop })
    if (!dropped.ok) return dropped
    const moves = listMoves(undoing.cards).filter(await loadIsPrinted(event.id, tx))
    const wanted = new Map(moves.map(({ card, to }) => [card, to]))
    const isUnmoved =
      tasks.length > 0 &&
      (tasks.every(({ id, status }) => status === "OPEN" && drop.includes(id)) ||
        areCardsInPlace(moves, await loadCardTaskHistory(event.id, tx), wanted))
    const planned = await planCardTasks({ ...undoing, undoneIds, isDraft: true }, "restore", tx)
    const back = planned.filter(({ openIds }) => openIds.length > 0 || !isUnmoved)
    const raised = await raise(undoing, back)
    const standing = back.filter(({ steps }) => steps.length > 0)
    return raised.ok ? accept({ ...saidOf(standing, event.zone), kept: raised.value }) : raised
  },
  async progress(kept, tx) {
    const rows = await tx.task.findMany({
      where: { id: { in: keptIds.parse(kept) } },
      select: { id: true, title: true, status: true, owner: { select: { person: { select: { name: true } } } } },
      orderBy: [{ dueAt: "asc" }, { id: "asc" }],
    })
    return rows.map(({ id, title, status, owner }) => ({
      key: id,
      words: inEveryLanguage(() => title),
      done: status === "DONE",
      by: owner?.person.name,
    }))
  },
}
