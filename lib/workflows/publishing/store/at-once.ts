import { z } from "zod"
import type { Answer, Change, Writing } from "@/lib/core/contracts/change"
import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { openMeetings } from "@/lib/core/meetings/store/open"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import type { UserActor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import { AT_ONCE } from "@/lib/workflows/nouns/answers/at-once"

// Most of what a meeting's change touches is in the draft, and follows when that is published. A car is not: it follows at once.

/** The transaction in which a meeting changes. */
export type OfMeeting = {
  readonly tx: Tx
  readonly actor: UserActor
  readonly eventId: string
  readonly meetingId: string
  readonly now: Date
}
type Given = { readonly writing: Writing; readonly answers: readonly (Answer & { readonly by: string })[] }

/** `atOnce` of Step.data: the meeting that the step has called off, and what each answer keeps for its undo. */
const keptWithStep = z.object({
  atOnce: z.object({ meetingId: z.string(), kept: z.record(z.string(), z.unknown()) }).optional(),
})

/** Asks what follows if the meeting becomes as `supposed`. Writes nothing. */
async function ask(
  { tx, actor, eventId, meetingId, now }: OfMeeting,
  supposed: Partial<MeetingPlan>,
): Promise<Outcome<Given>> {
  const opened = await openMeetings(tx, actor, eventId)
  if (!opened.ok) return opened
  const { event, meetings, roster, find } = opened.value
  const writing = { tx, actor, event, now }
  const meeting = find(meetingId)
  if (!meeting) return accept({ writing, answers: [] })
  const changed = { ...meeting, ...supposed }
  const before = { meetings, participants: (await roster()).participants, presence: await presenceOf(eventId, tx) }
  const change: Change = {
    what: "time",
    atOnce: true,
    event,
    now,
    subject: { id: meetingId, name: meeting.title },
    before,
    after: { ...before, meetings: meetings.map((other) => (other === meeting ? changed : other)) },
    meetings: [changed],
    moved: [changed],
    absence: null,
    renaming: null,
    lostRoom: null,
    cards: [],
    chosen: () => undefined,
  }
  const answers = []
  for (const [by, responder] of Object.entries(AT_ONCE)) answers.push({ ...(await responder.answer(change, tx)), by })
  return accept({ writing, answers: answers.filter(({ lines }) => lines.length > 0) })
}

/** Returns what each answer keeps. */
async function apply({ writing, answers }: Given): Promise<Outcome<Record<string, unknown>>> {
  const kept: Record<string, unknown> = {}
  for (const answer of answers) {
    const applied = (await answer.apply?.({ ...writing, idOf: (id) => id })) ?? accept(null)
    if (!applied.ok) return applied
    kept[answer.by] = applied.value
  }
  return accept(kept)
}

function applyAgreed(given: Given): ReturnType<typeof apply> {
  askFirst(
    given.answers.map(({ by, lines }) => ({
      title: AT_ONCE[by]?.title() ?? {},
      lines: lines.map(({ words }) => words),
    })),
  )
  return apply(given)
}

/** Lets the office's records follow a meeting that has just been moved or cancelled, once the user has agreed. */
export async function followAtOnce(changing: OfMeeting): Promise<Outcome<unknown>> {
  const given = await ask(changing, {})
  return given.ok ? applyAgreed(given.value) : given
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
      const saved = await save(actor, input, now)
      if (!saved.ok || given.value.answers.length === 0) return saved
      const kept = await applyAgreed(given.value)
      if (!kept.ok) return kept
      const stepId = await newestStep()
      if (stepId > earlier) await keep(tx, stepId, meetingId, kept.value)
      return saved
    })

/** Runs `turn`, which undoes or redoes a step, and with it gives back or frees again what followed that step at once. */
export async function turnAtOnce<T>(
  writing: Writing,
  step: { readonly id: bigint; readonly data: unknown },
  redo: boolean,
  turn: () => Promise<Outcome<T>>,
): Promise<Outcome<T>> {
  const { atOnce } = keptWithStep.parse(step.data)
  if (!atOnce) return turn()
  const { meetingId } = atOnce
  const given = redo ? await ask({ ...writing, eventId: writing.event.id, meetingId }, { cancelled: true }) : null
  if (given && !given.ok) return given
  const turned = await turn()
  if (!turned.ok) return turned
  if (given) {
    const kept = await apply(given.value)
    if (kept.ok) await keep(writing.tx, step.id, meetingId, kept.value)
    return kept.ok ? turned : kept
  }
  const undoing = { ...writing, subject: { id: meetingId, name: "" }, renaming: null, cards: [], published: false }
  for (const [by, kept] of Object.entries(atOnce.kept)) {
    const undone = await AT_ONCE[by]?.undo?.(undoing, kept)
    if (undone && !undone.ok) return undone
  }
  return turned
}
