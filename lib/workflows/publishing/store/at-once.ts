import { z } from "zod"
import type { Change, Writing } from "@/lib/core/contracts/change"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { type KnownPlan, readPlan } from "@/lib/core/meetings/queries/known-plan"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { openMeetings } from "@/lib/core/meetings/store/open"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { Actor, UserActor } from "@/lib/kernel/actor"
import { minutesOrNull, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { withMeetingTasksTold } from "@/lib/session/tasks/store/tell"
import { AT_ONCE } from "@/lib/workflows/nouns/answers/at-once"
import { carryOut, type NamedAnswer } from "./carry-out"

// Most of what a meeting's change touches is in the draft. A car is not: it is freed at once, and follows a move when people hear of that.

/** The transaction in which a meeting changes. */
export type OfMeeting = {
  readonly tx: Tx
  readonly actor: Actor
  readonly eventId: string
  readonly meetingId: string
  readonly now: Date
}
type Given = { readonly writing: Writing; readonly answers: readonly NamedAnswer[] }

/** `atOnce` of Step.data: the meeting that the step has called off, and what each answer keeps for its undo. */
const keptWithStep = z.object({
  atOnce: z.object({ meetingId: z.string(), kept: z.record(z.string(), z.unknown()) }).optional(),
})

type Hours = Pick<MeetingPlan, "from" | "to">

/** Asks what follows from these meetings, as they will be. `were`: their hours by their ids, where the draft has the new ones already. Writes nothing. */
async function answersTo(
  writing: Writing,
  read: KnownPlan,
  moved: readonly MeetingPlan[],
  { were, isPublishing }: { were: ReadonlyMap<string, Hours | undefined>; isPublishing?: boolean },
): Promise<Given> {
  const { tx, event, now } = writing
  const [first] = moved
  if (!first) return { writing, answers: [] }
  const { meetings } = read
  const before = {
    meetings: meetings.map((meeting) =>
      moved.some(({ id }) => id === meeting.id) ? { ...meeting, ...were.get(meeting.id) } : meeting,
    ),
    participants: (await read.roster()).participants,
    presence: await presenceOf(event.id, tx),
  }
  const change: Change = {
    what: "time",
    atOnce: true,
    isPublishing,
    event,
    now,
    subject: { id: first.id, name: first.title },
    before,
    after: { ...before, meetings: meetings.map((meeting) => moved.find(({ id }) => id === meeting.id) ?? meeting) },
    meetings: moved,
    moved,
    absence: null,
    renaming: null,
    lostRoom: null,
    cards: [],
    chosen: () => undefined,
  }
  const answers: NamedAnswer[] = []
  for (const [by, responder] of Object.entries(AT_ONCE))
    answers.push({ ...(await responder.answer(change, tx)), by, responder })
  return { writing, answers: answers.filter(({ lines }) => lines.length > 0) }
}

/** The same for one meeting that becomes as `supposed`. */
async function ask(
  { tx, actor, eventId, meetingId, now }: OfMeeting,
  supposed: Partial<MeetingPlan>,
  were?: Hours,
): Promise<Outcome<Given>> {
  const opened = await openMeetings(tx, actor, eventId)
  if (!opened.ok) return opened
  const meeting = opened.value.find(meetingId)
  const writing = { tx, actor, event: opened.value.event, now }
  const moved = meeting ? [{ ...meeting, ...supposed }] : []
  return accept(await answersTo(writing, opened.value, moved, { were: new Map([[meetingId, were]]) }))
}

/** Returns what each answer keeps. */
async function applyAgreed({ writing, answers }: Given): Promise<Record<string, unknown>> {
  const { parts, kept } = await carryOut(writing, answers)
  askFirst(writing.tx, parts)
  return kept
}

/** Lets the office's records follow a meeting that has just been moved from the hours that `were`, once the user has agreed. */
export async function followAtOnce(changing: OfMeeting, were: Hours): Promise<Outcome<unknown>> {
  const given = await ask(changing, {}, were)
  return given.ok ? accept(await applyAgreed(given.value)) : given
}

/**
 * Lets them follow the meetings to come of a version that is being published, however these were moved. A meeting that the draft has
 * elsewhere by now waits for the version that says so. `last`: the version before it.
 */
export async function followVersion(writing: Writing, plan: PlanSnapshot, last?: PlanSnapshot): Promise<void> {
  let isServed = false
  for (const { servesMeetings } of Object.values(AT_ONCE))
    isServed ||= await servesMeetings(writing.event.id, writing.tx)
  if (!isServed) return
  const read = await readPlan(writing.event, writing.tx)
  const published = new Set(
    plan.meetings.map(({ id, startsAt, endsAt, roomId, cancelled }) =>
      [id, minutesOrNull(startsAt), minutesOrNull(endsAt), roomId, cancelled].join(),
    ),
  )
  const settled = read.meetings.filter(
    ({ id, from, to, roomId, cancelled, closed }) =>
      !closed && (to ?? Infinity) > toMinutes(writing.now) && published.has([id, from, to, roomId, cancelled].join()),
  )
  const were = new Map(
    last?.meetings.map(({ id, startsAt, endsAt }) => [
      id,
      { from: minutesOrNull(startsAt), to: minutesOrNull(endsAt) },
    ]),
  )
  await applyAgreed(await answersTo(writing, read, settled, { were, isPublishing: true }))
}

const keep = (tx: Tx, stepId: bigint, meetingId: string, kept: object): Promise<number> => tx.$executeRaw`
  UPDATE "Step" SET data = data || ${JSON.stringify({ atOnce: { meetingId, kept } })}::jsonb WHERE id = ${stepId}`

/** Wraps a store that cancels or deletes a meeting and leaves an undo step. What the meeting held is freed with it, once the user has agreed. */
export const freeing =
  <A extends { eventId: string; meetingId: string }, T>(
    save: (actor: UserActor, input: A, now: Date) => Promise<Outcome<T>>,
  ) =>
  (actor: UserActor, input: A, now: Date): Promise<Outcome<T>> =>
    ledgerTransaction(async (tx): Promise<Outcome<T>> => {
      const { eventId, meetingId } = input
      const given = await ask({ tx, actor, eventId, meetingId, now }, { cancelled: true })
      if (!given.ok) return given
      const newestStep = async (): Promise<bigint> =>
        (await tx.step.findFirst({ where: { eventId }, orderBy: { id: "desc" }, select: { id: true } }))?.id ?? 0n
      const earlier = await newestStep()
      const saved = await withMeetingTasksTold(given.value.writing, () => save(actor, input, now))
      if (!saved.ok || given.value.answers.length === 0) return saved
      const kept = await applyAgreed(given.value)
      const stepId = await newestStep()
      if (stepId > earlier) await keep(tx, stepId, meetingId, kept)
      return saved
    })

/** Runs `turn`, which undoes or redoes a step, and with it gives back or frees again what followed that step at once. */
export async function turnAtOnce<T>(
  writing: Writing,
  step: { readonly id: bigint; readonly area: string; readonly data: unknown },
  redo: boolean,
  turn: () => Promise<Outcome<T>>,
): Promise<Outcome<T>> {
  const { atOnce } = keptWithStep.parse(step.data)
  const turnWithTasks = (): Promise<Outcome<T>> =>
    step.area === "meetings" ? withMeetingTasksTold(writing, turn) : turn()
  if (!atOnce) return turnWithTasks()
  const { meetingId } = atOnce
  const given = redo ? await ask({ ...writing, eventId: writing.event.id, meetingId }, { cancelled: true }) : null
  if (given && !given.ok) return given
  const turned = await turnWithTasks()
  if (!turned.ok) return turned
  if (given) {
    await keep(writing.tx, step.id, meetingId, (await carryOut(given.value.writing, given.value.answers)).kept)
    return turned
  }
  const undoing = { ...writing, subject: { id: meetingId, name: "" }, renaming: null, cards: [] }
  for (const [by, kept] of Object.entries(atOnce.kept)) {
    const undone = await AT_ONCE[by]?.undo?.(undoing, kept)
    if (undone && !undone.ok) return undone
  }
  return turned
}
