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
import { printedCards } from "@/lib/session/documents/queries/prints"
import { loadCardTaskHistory } from "../queries/card-moves"
import { taskRecords } from "../queries/tasks"
import { areCardsInPlace, cardKey, type TaskCardMove } from "../rules/card-moves"
import { blankTask } from "../rules/task"
import { taskRolesOf } from "./task-roles"
import { writeTasks } from "./write"

const say = wordsOf("tasks")
const keptIds = z.array(z.string())

/** Cards stand an hour before the meeting, or at its start when it is too late for that. */
const READY_BEFORE = 60 * 60_000

type CardTask = {
  readonly meetingId: string
  /** It covers further meetings, so it belongs to the event and outlasts the first. */
  readonly spansMeetings: boolean
  readonly title: Worded
  readonly owner: Named | null
  readonly dueAt: Date | null
  /** Null when the deadline follows no meeting. */
  readonly leadMinutes: number | null
  readonly cards: readonly CardsToMove[]
}
type Cause = Pick<Change, "event" | "subject" | "cards" | "now">

/** Only a card that has been printed can be moved. The others get their seats when they are printed. */
async function printedAmong({ event, cards }: Cause, tx: Tx): Promise<(CardsToMove & { count: number })[]> {
  const printed = await printedCards(event.id, tx)
  return cards.flatMap((line) => {
    const { stage, hall } = printed.get(line.meetingId) ?? {}
    const count = (stage ? line.onStage : 0) + (hall ? line.moves.length - line.onStage : 0)
    return count > 0 ? { ...line, count } : []
  })
}

/**
 * One task for each person who has the cards of these meetings, due an hour before the first of them. Nobody has them: one task
 * without an owner. `heirs`: who takes over a task with the same change, by the id of the task.
 */
async function cardTasksFor(
  cause: Cause,
  way: "move" | "restore" | "reseat",
  heirs: ReadonlyMap<string, Named | null>,
  tx: Tx,
): Promise<CardTask[]> {
  const { subject, now } = cause
  const cards = await printedAmong(cause, tx)
  const keyTasks = await tx.task.findMany({
    where: { kind: "NAME_CARDS", meetingId: { in: cards.map(({ meetingId }) => meetingId) } },
    select: { id: true, meetingId: true, owner: { select: { id: true, person: { select: { name: true } } } } },
  })
  const ownerAt = (meetingId: string): Named | null => {
    const { id = "", owner } = keyTasks.find((task) => task.meetingId === meetingId) ?? {}
    return heirs.has(id) ? (heirs.get(id) ?? null) : owner ? { id: owner.id, name: owner.person.name } : null
  }
  return [...groupedBy(cards, ({ meetingId }) => ownerAt(meetingId)?.id).values()].map((own) => {
    const [{ meetingId } = { meetingId: "" }] = own
    const first = Math.min(...own.flatMap(({ startsAt }) => (startsAt ? Date.parse(startsAt) : [])))
    const values = { name: subject.name, meetings: own.length, cards: own.reduce((sum, line) => sum + line.count, 0) }
    const due = first - READY_BEFORE > now.getTime() ? first - READY_BEFORE : Math.max(now.getTime(), first)
    const dueAt = first === Infinity ? null : new Date(due)
    return {
      meetingId,
      spansMeetings: own.length > 1,
      title: say((t) => t(`onChange.cards.${way}`, values)),
      owner: ownerAt(meetingId),
      dueAt,
      leadMinutes: dueAt && own.length === 1 && due <= first ? (first - due) / 60_000 : null,
      cards: own,
    }
  })
}

/** The key tasks that the absent person owns, each with whom it passes to; null for one that is finished or stays open. */
async function heirsOf(change: Change, tx: Tx): Promise<Map<string, Named | null>> {
  const { absence, event } = change
  if (!absence) return new Map()
  const roles = await taskRolesOf(absence, change, tx)
  const where = { eventId: event.id, kind: "NAME_CARDS", ownerId: absence.person.id }
  return new Map(
    (await tx.task.findMany({ where, select: { id: true } })).map(({ id }) => {
      const role = roles.find(({ key }) => key === `owner ${id}`)
      return [id, role ? successorOf(change, role) : null]
    }),
  )
}

function saidOf(tasks: readonly CardTask[], zone: string): Said {
  const words = ({ title, owner, dueAt }: CardTask, key: "line" | "told"): Worded =>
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
        key: `cards ${task.meetingId}`,
        words: words(task, "line"),
        tone: task.owner ? undefined : "warning",
      }),
    ),
    // For the record of the change. The task announces itself when it is written.
    told: tasks.flatMap((task) => (task.owner ? { id: task.owner.id, part: "tasks", words: words(task, "told") } : [])),
  }
}

const listMoves = (cards: readonly CardsToMove[]): TaskCardMove[] =>
  cards.flatMap(({ meetingId, moves }) =>
    moves.map(({ participationId, from, to }) => ({ card: cardKey(meetingId, participationId), from, to })),
  )

/** Returns the ids of the new tasks. */
async function raise({ tx, actor, event, now }: Writing, tasks: readonly CardTask[]): Promise<Outcome<string[]>> {
  const put = tasks.map(({ meetingId, spansMeetings, title, owner, dueAt, leadMinutes }) => ({
    ...blankTask(newId()),
    meetingId: spansMeetings ? null : meetingId,
    area: "cards" as const,
    title: textIn(title, officeLocale()),
    ownerId: owner?.id ?? null,
    assignedAt: now.toISOString(),
    dueAt: dueAt?.toISOString() ?? null,
    leadMinutes,
    priority: 1,
  }))
  const cards = new Map(put.map(({ id }, index) => [id, listMoves(tasks[index]?.cards ?? [])]))
  const written = await writeTasks({ tx, event, tasks: [], now }, actor, "task.create", { put, cards, isUrgent: true })
  if (!written.ok) return written
  const ids = put.map(({ id }) => id)
  await tx.task.updateMany({ where: { id: { in: ids } }, data: { oneOff: true } })
  return accept(ids)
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
  const tasks: CardTask[] = []
  for (const { id, person, seats } of places) {
    const cards = plans.flatMap((plan): CardsToMove[] => {
      const seat =
        seats.find(({ planId }) => planId === plan.id) ??
        seats.find(({ planId, seatId }) => planId === plan.hallFromId && !isOnStage(seatId))
      if (!seat) return []
      const moves = [{ participationId: id, from: seat.seatId, to: seat.seatId }]
      const startsAt = plan.meeting.startsAt?.toISOString() ?? null
      return [{ meetingId: plan.meetingId, startsAt, onStage: Number(isOnStage(seat.seatId)), moves }]
    })
    const all = await cardTasksFor({ event, now, subject: { id, name: person.name }, cards }, "move", new Map(), tx)
    tasks.push(...all.filter(({ owner }) => owner !== null))
  }
  if (tasks.length === 0) return accept(null)
  const raised = await unnoted(tx, () => raise(writing, tasks))
  return raised.ok ? accept(null) : raised
}

/** Asks the owners of the printed cards to move these. Callers check permissions. */
export async function raiseCardTasksForSeats(
  writing: Writing,
  cards: readonly CardsToMove[],
): Promise<Outcome<unknown>> {
  const { tx, event, now } = writing
  const all = await cardTasksFor({ event, now, subject: { id: "", name: "" }, cards }, "reseat", new Map(), tx)
  const tasks = all.filter(({ owner }) => owner !== null)
  return tasks.length > 0 ? unnoted(tx, () => raise(writing, tasks)) : accept(null)
}

/** The tasks for moving the name cards, and for putting them back. Keeps their ids. Whoever moves the cards at once needs none. */
export const cardTasks: Responder = {
  title: () => say((t) => t("title")),
  page: "tasks",
  async answer(change, tx) {
    if (change.cards.length === 0) return { lines: [] }
    const all = await cardTasksFor(change, "move", await heirsOf(change, tx), tx)
    const wanted = all.filter(({ meetingId }) => change.chosen(`cards ${meetingId}`) !== "")
    return {
      lines: saidOf(all, change.event.zone).lines.map((line) => ({ ...line, ticked: change.chosen(line.key) !== "" })),
      told: saidOf(wanted, change.event.zone).told,
      apply: (applying) => raise(applying, wanted),
    }
  },
  async undo(undoing, kept) {
    const { tx, actor, event, now } = undoing
    const tasks = await taskRecords(event.id, tx, keptIds.parse(kept))
    const moves = listMoves(await printedAmong(undoing, tx))
    const wanted = new Map(moves.map(({ card, to }) => [card, to]))
    const inPlace = tasks.length > 0 && areCardsInPlace(moves, await loadCardTaskHistory(event.id, tx), wanted)
    const drop = tasks.filter(({ status }) => status !== "DONE").map(({ id }) => id)
    const dropped = await writeTasks({ tx, event, tasks, now }, actor, "task.delete", { drop })
    if (!dropped.ok) return dropped
    const untouched = tasks.length > 0 && tasks.every(({ status }) => status === "OPEN")
    const back = untouched || inPlace ? [] : await cardTasksFor(undoing, "restore", new Map(), tx)
    const raised = await raise(undoing, back)
    return raised.ok ? accept({ ...saidOf(back, event.zone), kept: raised.value }) : raised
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
