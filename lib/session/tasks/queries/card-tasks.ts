import type { CardsToMove, Change, Named, Writing } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { groupedBy } from "@/lib/kernel/grouped"
import { inEveryLanguage, type Worded } from "@/lib/kernel/worded"
import type { Tx } from "@/lib/platform/db"
import { printedCards } from "@/lib/session/documents/queries/prints"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import {
  asPublishedSteps,
  cardKey,
  isHallChange,
  isPublishedMove,
  meetingOfCard,
  netCardMoves,
  type TaskCardMove,
  withAddedSteps,
  withDeclinedSteps,
  withUndoneSteps,
} from "../rules/card-moves"
import { loadReachedCardSteps } from "./card-moves"

const say = wordsOf("tasks")

/** Cards stand an hour before the meeting, or at its start when it is too late for that. */
const READY_BEFORE = 60 * 60_000

export type CardTask = {
  /** The first meeting that the change touches. */
  readonly key: string
  /** Null: it covers several meetings, so it belongs to the event and outlasts the first. */
  readonly meetingId: string | null
  /** The unfinished tasks that it takes the place of. The first one is updated. */
  readonly openIds: readonly string[]
  readonly title: Worded
  readonly owner: Named | null
  readonly dueAt: Date | null
  /** Null when the deadline follows no meeting. */
  readonly leadMinutes: number | null
  /** All that it is asked to do. Empty when the moves cancel out, which those that have reached the owner never do. */
  readonly steps: readonly TaskCardMove[]
  /** False if all that it gains is unpublished. */
  readonly hasNews: boolean
}

/**
 * `heirs`: who takes over a task with the same change, by the id of the task. `undoneIds`: the tasks that the undone change went into.
 * `isDeclined`: the author moves the cards of the task with this key at once. `isDraft`: the moves wait for a version.
 */
type Cause = Pick<Change, "event" | "subject" | "cards" | "now"> & {
  readonly heirs?: ReadonlyMap<string, Named | null>
  readonly undoneIds?: readonly string[]
  readonly isDeclined?: (key: string) => boolean
  readonly isDraft?: boolean
}
type OpenCardTask = { readonly id: string; readonly owner: Named | null; readonly steps: readonly TaskCardMove[] }

export const listMoves = (cards: readonly CardsToMove[]): TaskCardMove[] =>
  cards.flatMap(({ meetingId, moves }) =>
    moves.map(({ participationId, from, to }) => ({ card: cardKey(meetingId, participationId), from, to })),
  )

const OWNER = { select: { id: true, person: { select: { name: true } } } } as const
const nameOwner = (owner: { id: string; person: { name: string } } | null): Named | null =>
  owner && { id: owner.id, name: owner.person.name }

/** The unfinished automatic tasks whose moves are recorded, oldest first. Callers check permissions. */
export async function loadOpenCardTasks(eventId: string, tx: Tx): Promise<OpenCardTask[]> {
  const rows = await tx.task.findMany({
    where: { eventId, oneOff: true, area: "cards", status: { not: "DONE" } },
    select: { id: true, owner: OWNER },
  })
  if (rows.length === 0) return []
  const owners = new Map(rows.map(({ id, owner }) => [id, nameOwner(owner)]))
  return (await loadReachedCardSteps(eventId, tx))
    .filter(({ id, moves }) => owners.has(id) && moves.length > 0)
    .map(({ id, moves }) => ({ id, owner: owners.get(id) ?? null, steps: moves }))
}

/** Whether a move concerns a printed card. A meeting without cards of its own uses those of the others. */
export async function loadIsPrinted(eventId: string, tx: Tx): Promise<(move: TaskCardMove) => boolean> {
  const printed = await printedCards(eventId, tx)
  return ({ card, from, to }) => {
    const own = printed.get(meetingOfCard(card))
    if (isHallChange({ card })) return own !== undefined
    const part = (from ?? to)?.startsWith("stage/") ? "stage" : "hall"
    return (own ? [own] : [...printed.values()]).some((parts) => parts[part])
  }
}

/** `starts`: of the task's meetings, in milliseconds. */
function findDeadline(starts: readonly (number | null)[], now: Date): Pick<CardTask, "dueAt" | "leadMinutes"> {
  const first = Math.min(...starts.filter((start) => start !== null))
  if (first === Infinity) return { dueAt: null, leadMinutes: null }
  const due = first - READY_BEFORE > now.getTime() ? first - READY_BEFORE : Math.max(now.getTime(), first)
  return { dueAt: new Date(due), leadMinutes: starts.length === 1 && due <= first ? (first - due) / 60_000 : null }
}

/** The starts of the meetings whose cards still matter: those of the change, and those that are not over. */
async function loadStarts({ event, cards, now }: Omit<Cause, "subject">, tx: Tx): Promise<Map<string, number | null>> {
  const coming = await tx.meeting.findMany({
    where: { eventId: event.id, OR: [{ endsAt: null }, { endsAt: { gt: now } }] },
    select: { id: true, startsAt: true },
  })
  return new Map([
    ...coming.map(({ id, startsAt }) => [id, startsAt?.getTime() ?? null] as const),
    ...cards.map(({ meetingId, startsAt }) => [meetingId, startsAt ? Date.parse(startsAt) : null] as const),
  ])
}

/** The printed cards that these steps touch. */
const findMoved = (steps: readonly TaskCardMove[], isPrinted: (move: TaskCardMove) => boolean): Set<string> =>
  new Set(
    netCardMoves(steps)
      .filter(isPrinted)
      .map(({ card }) => card),
  )

type Way = "move" | "restore" | "reseat"

function describeTask(
  moved: ReadonlySet<string>,
  { way, name, now }: { way: Way; name: string; now: Date },
  starts: ReadonlyMap<string, number | null>,
): Pick<CardTask, "meetingId" | "title" | "dueAt" | "leadMinutes"> {
  const meetingIds = [...new Set([...moved].map(meetingOfCard))]
  return {
    meetingId: meetingIds.length === 1 ? (meetingIds[0] ?? null) : null,
    title: say((t) =>
      [...moved].some((card) => isHallChange({ card }))
        ? t("onChange.cards.newHall", { meetings: meetingIds.length })
        : t(`onChange.cards.${way}`, { name, meetings: meetingIds.length, cards: moved.size }),
    ),
    ...findDeadline(
      meetingIds.map((id) => starts.get(id) ?? null),
      now,
    ),
  }
}

/**
 * One task for each person who has the cards of these meetings, due an hour before the first of them. Nobody has them: one task
 * without an owner. An unfinished task for one of the meetings takes the moves in. Callers check permissions.
 */
export async function planCardTasks(cause: Cause, way: Way, tx: Tx): Promise<CardTask[]> {
  const { event, subject, heirs, undoneIds = [], now } = cause
  const isPrinted = await loadIsPrinted(event.id, tx)
  const cards = cause.cards.filter((line) => listMoves([line]).some(isPrinted))
  if (cards.length === 0) return []
  const open = await loadOpenCardTasks(event.id, tx)
  const starts = await loadStarts(cause, tx)
  const keyTasks = await tx.task.findMany({
    where: { kind: "NAME_CARDS", meetingId: { in: cards.map(({ meetingId }) => meetingId) } },
    select: { id: true, meetingId: true, owner: OWNER },
  })
  const covers = ({ steps }: OpenCardTask, meetingId: string): boolean =>
    steps.some(({ card }) => meetingOfCard(card) === meetingId)
  const ownerAt = (meetingId: string): Named | null => {
    const keyTask = keyTasks.find((task) => task.meetingId === meetingId)
    const candidates = [
      ...open.filter((task) => covers(task, meetingId)),
      ...(keyTask ? [{ id: keyTask.id, owner: nameOwner(keyTask.owner) }] : []),
    ]
    return candidates.map(({ id, owner }) => (heirs?.has(id) ? heirs.get(id) : owner)).find(Boolean) ?? null
  }
  const charts = (cause.isDraft && (await latestPublished(tx, event.id))?.snapshot.seating) || []
  const waits = ({ card }: TaskCardMove): boolean => charts.some(({ meetingId }) => meetingId === meetingOfCard(card))
  const taken = new Set<OpenCardTask>()
  return [...groupedBy(cards, ({ meetingId }) => ownerAt(meetingId)?.id).values()].flatMap((own) => {
    const [{ meetingId: key } = { meetingId: "" }] = own
    const earlier = open.filter((task) => !taken.has(task) && own.some(({ meetingId }) => covers(task, meetingId)))
    for (const task of earlier) taken.add(task)
    const before = earlier.flatMap(({ steps }) => steps).filter(({ card }) => starts.has(meetingOfCard(card)))
    const added = listMoves(own).map((move): TaskCardMove => (waits(move) ? { ...move, isUnpublished: true } : move))
    const isDeclined = cause.isDeclined?.(key)
    if (isDeclined && !before.some(({ card }) => added.some((move) => move.card === card))) return []
    const steps = isDeclined
      ? withDeclinedSteps(before, added)
      : earlier.some(({ id }) => undoneIds.includes(id))
        ? withUndoneSteps(before, added)
        : withAddedSteps(before, added)
    const moved = findMoved(steps, isPrinted)
    return {
      key,
      openIds: earlier.map(({ id }) => id),
      owner: ownerAt(key),
      ...describeTask(moved, { way: before.length > 0 ? "reseat" : way, name: subject.name, now }, starts),
      steps: moved.size > 0 ? steps : [],
      hasNews: added.some(isPublishedMove),
    }
  })
}

/** The tasks with moves that `plan` publishes, also those that were finished meanwhile. Callers check permissions. */
export async function planPublishedCardTasks({ tx, event, now }: Writing, plan: PlanSnapshot): Promise<CardTask[]> {
  const waiting = (await loadReachedCardSteps(event.id, tx)).filter(({ moves }) => !moves.every(isPublishedMove))
  if (waiting.length === 0) return []
  const seats = new Map(
    plan.seating.flatMap(({ meetingId, seats }) =>
      seats.map((seat) => [cardKey(meetingId, seat.participationId), seat.seatId] as const),
    ),
  )
  const isPrinted = await loadIsPrinted(event.id, tx)
  const starts = await loadStarts({ event, now, cards: [] }, tx)
  const rows = await tx.task.findMany({ where: { id: { in: waiting.map(({ id }) => id) } } })
  return rows.flatMap(({ id, meetingId, title, dueAt, leadMinutes }) => {
    const moves = waiting.find((task) => task.id === id)?.moves ?? []
    const steps = asPublishedSteps(moves, (card) => seats.get(card) ?? null)
    if (steps.filter(isPublishedMove).length === moves.filter(isPublishedMove).length) return []
    const moved = findMoved(steps, isPrinted)
    const description =
      moved.size === findMoved(moves, isPrinted).size
        ? { meetingId, title: inEveryLanguage(() => title), dueAt, leadMinutes }
        : describeTask(moved, { way: "reseat", name: "", now }, starts)
    return { key: id, openIds: [id], owner: null, ...description, steps: moved.size > 0 ? steps : [], hasNews: true }
  })
}
