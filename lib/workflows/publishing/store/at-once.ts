import type { Change, Writing } from "@/lib/core/contracts/change"
import { type KnownPlan, readPlan } from "@/lib/core/meetings/queries/known-plan"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { presenceOf } from "@/lib/core/presence/queries/presence"
import { minutesOrNull, toMinutes } from "@/lib/kernel/interval"
import { tellDriversOfPlan } from "@/lib/logistics/buses/store/tell-drivers"
import { askFirst } from "@/lib/platform/editing"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { AT_ONCE } from "@/lib/workflows/nouns/answers/at-once"
import { carryOut, type NamedAnswer } from "./carry-out"
import { giveBack, keepAnswers, keptAmong } from "./kept-answers"

// A car is no part of the draft. It follows a meeting when people hear of the change, or at once if nobody is going to.

type Given = { readonly writing: Writing; readonly answers: readonly NamedAnswer[] }
type Hours = Pick<MeetingPlan, "from" | "to">

/** Asks what follows from these meetings, as they will be. `were`: how they were, by id, where the draft has changed already. Writes nothing. */
async function answersTo(
  writing: Writing,
  read: KnownPlan,
  moved: readonly MeetingPlan[],
  { were, isPublishing }: { were: ReadonlyMap<string, Partial<MeetingPlan>>; isPublishing?: boolean },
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
  for (const [noun, responder] of Object.entries(AT_ONCE))
    answers.push({ ...(await responder.answer(change, tx)), by: `${noun}.${responder.name}`, responder })
  return { writing, answers: answers.filter(({ lines }) => lines.length > 0) }
}

async function isServed({ tx, event }: Writing): Promise<boolean> {
  for (const { servesMeetings } of Object.values(AT_ONCE)) if (await servesMeetings(event.id, tx)) return true
  return false
}

/** Returns what each answer keeps. */
async function applyAgreed({ writing, answers }: Given): Promise<Record<string, unknown>> {
  const { parts, kept } = await carryOut(writing, answers)
  askFirst(writing.tx, parts)
  return kept
}

/** Lets the office's records follow a meeting that has just been moved from the hours that `were`, once the user has agreed. */
export async function followAtOnce(writing: Writing, meetingId: string, were: Hours): Promise<void> {
  if (!(await isServed(writing))) return
  const read = await readPlan(writing.event, writing.tx)
  const moved = read.meetings.filter(({ id }) => id === meetingId)
  await applyAgreed(await answersTo(writing, read, moved, { were: new Map([[meetingId, were]]) }))
}

/**
 * Lets them follow the meetings to come of a version that is being published, however these were moved. A meeting that the draft has
 * elsewhere by now waits for the version that says so. Bus drivers hear of their trips. `last`: the version before it.
 */
export async function followVersion(writing: Writing, plan: PlanSnapshot, last?: PlanSnapshot): Promise<void> {
  const wasCancelled = new Map(last?.meetings.map(({ id, cancelled }) => [id, cancelled]))
  const turnedTo = (isCancelled: boolean): string[] =>
    plan.meetings.flatMap(({ id, cancelled }) =>
      cancelled === isCancelled && wasCancelled.get(id) === !cancelled ? id : [],
    )
  await tellDriversOfPlan(writing, plan, last)
  await giveHeldBack(writing, turnedTo(false))
  if (!(await isServed(writing))) return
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
  const cancelledIds = turnedTo(true).filter((id) => settled.some((meeting) => meeting.id === id))
  await (await findHeld(writing, cancelledIds))()
  const others = settled.filter(({ id }) => !cancelledIds.includes(id))
  await applyAgreed(await answersTo(writing, read, others, { were, isPublishing: true }))
}

/** Finds what is held for meetings that are cancelled, or about to be deleted. The result frees it, and keeps the way back. */
export async function findHeld(writing: Writing, ids: readonly string[]): Promise<() => Promise<void>> {
  const found = new Map<MeetingPlan, Given>()
  if (ids.length > 0 && (await isServed(writing))) {
    const read = await readPlan(writing.event, writing.tx)
    for (const meeting of read.meetings.filter(({ id }) => ids.includes(id))) {
      const were = new Map([[meeting.id, { cancelled: false }]])
      found.set(meeting, await answersTo(writing, read, [{ ...meeting, cancelled: true }], { were }))
    }
  }
  return async () => {
    for (const [{ id, title }, given] of found)
      await keepAnswers(writing, { area: "removal", key: id }, { id, name: title }, await applyAgreed(given))
  }
}

async function giveHeldBack(writing: Writing, ids: readonly string[]): Promise<void> {
  const places = ids.map((key) => ({ area: "removal" as const, key }))
  const given = places.length > 0 ? await giveBack(writing, places) : null
  if (given) askFirst(writing.tx, given.parts)
}

/** Frees or gives back what is held for these meetings, except where the next version will say so. */
export async function followUnpublished(
  writing: Writing,
  { cancelled, restored }: Readonly<Record<"cancelled" | "restored", readonly string[]>>,
): Promise<void> {
  const { tx, event } = writing
  const places = restored.map((key) => ({ area: "removal" as const, key }))
  if (!(await keptAmong(tx, event.id, places)) && !(cancelled.length > 0 && (await isServed(writing)))) return
  const published = (await latestPublished(tx, event.id))?.snapshot.meetings ?? []
  const isPublishedAs = (id: string, isCancelled: boolean): boolean =>
    published.some((meeting) => meeting.id === id && meeting.cancelled === isCancelled)
  await giveHeldBack(
    writing,
    restored.filter((id) => !isPublishedAs(id, true)),
  )
  await (
    await findHeld(
      writing,
      cancelled.filter((id) => !isPublishedAs(id, false)),
    )
  )()
}
