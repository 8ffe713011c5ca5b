import type { Say } from "next-intl"
import type { Interval } from "@/lib/kernel/interval"
import type { Follower, RunPress, ShownStep } from "../schema"

// A meeting as it runs. The same functions serve the server and a device without a network. Instants and lengths in milliseconds.

const MINUTE = 60_000
/** "Next" so soon after a step began is a second press for the step before, by the same hand or another. */
export const SETTLE = 2000
/** What is current before the first step, and after the last. */
export const NOT_BEGUN = "-"
export const FINISHED = ""

type Timed = Pick<ShownStep, "id" | "minutes">

/** What marks come to. `begun`: the steps in the order in which they began. `breaks`: the pauses, the last perhaps without an end. */
export function runState(marks: readonly RunPress[]) {
  const begun: { id: string; at: number }[] = []
  const breaks: { from: number; to: number }[] = []
  const minutes = new Map<string, number>()
  let announced: RunPress | undefined
  for (const mark of marks.slice(marks.findLastIndex(({ kind }) => kind === "reset") + 1)) {
    const open = breaks.find(({ to }) => to === Infinity)
    if (open && mark.kind !== "adjust" && mark.kind !== "told") open.to = mark.at
    if (mark.kind === "next") begun.push({ id: mark.stepId, at: mark.at })
    if (mark.kind === "back") begun.pop()
    if (mark.kind === "pause") breaks.push({ from: mark.at, to: Infinity })
    if (mark.kind === "adjust") minutes.set(mark.stepId, mark.minutes)
    if (mark.kind === "told") announced = mark
  }
  return {
    begun,
    breaks,
    minutes,
    told: announced,
    currentId: begun.at(-1)?.id ?? NOT_BEGUN,
    paused: breaks.at(-1)?.to === Infinity,
  }
}

const stillToCome = <S extends Timed>(
  steps: readonly S[],
  { begun, minutes, currentId }: ReturnType<typeof runState>,
): S[] =>
  currentId === FINISHED
    ? []
    : steps.filter((step) => (minutes.get(step.id) ?? step.minutes) > 0 && begun.every(({ id }) => id !== step.id))

/** The mark of a press; null when it is known, or was meant for a state that has passed. */
function markOf(steps: readonly Timed[], marks: readonly RunPress[], press: RunPress): RunPress | null {
  if (
    marks.some(
      ({ nonce, kind, at }) => nonce === press.nonce || ((kind === "back" || kind === "reset") && at > press.at),
    )
  )
    return null
  const state = runState(marks)
  const mark = { ...press, at: Math.max(press.at, state.begun.at(-1)?.at ?? 0, state.breaks.at(-1)?.from ?? 0) }
  if (press.kind === "adjust") return steps.some(({ id }) => id === press.stepId) ? mark : null
  if (press.kind === "told") return state.told?.minutes === press.minutes ? null : mark
  if (press.stepId !== state.currentId) return null
  if (press.kind === "next") {
    const twice = Math.abs(press.at - (state.begun.at(-1)?.at ?? -Infinity)) < SETTLE
    return twice || state.currentId === FINISHED
      ? null
      : { ...mark, stepId: stillToCome(steps, state)[0]?.id ?? FINISHED }
  }
  if (state.currentId === NOT_BEGUN) return null
  if (press.kind === "back" || press.kind === "reset") return mark
  return state.currentId !== FINISHED && state.paused === (press.kind === "resume") ? mark : null
}

/** The marks after some presses. However often and from however many devices they come, no step is skipped or taken twice. */
export function withPresses(
  steps: readonly Timed[],
  marks: readonly RunPress[],
  presses: readonly RunPress[],
): RunPress[] {
  const all = [...marks]
  for (const press of presses) {
    const mark = markOf(steps, all, press)
    if (mark) all.push(mark)
  }
  return all
}

/** `planned`, and `from` and `to` as it was or is expected. `used`: without pauses. */
export type RunLine<S = ShownStep> = {
  step: S
  planned: number
  from: number
  to: number
  allowed: number
  used: number
}

/** Whole minutes of a length, never "-0". */
export const wholeMinutes = (length: number): number => Math.round(length / MINUTE) || 0

/**
 * The clock times of all steps at this moment. A step that overruns pushes the rest by itself, and one that ends early pulls it
 * forward. `over`: how far the expected end is behind that of the sheet. `lateStart`: the part of that
 * which comes from beginning late. The meeting's `from` and `to` are in minutes.
 */
export function runClock<S extends Timed>(
  { steps, from, to }: Interval & { steps: readonly S[] },
  marks: readonly RunPress[],
  now: number,
) {
  const state = runState(marks)
  const planned = new Map<string, number>()
  let plannedEnd = from * MINUTE
  for (const { id, minutes } of steps) {
    planned.set(id, plannedEnd)
    plannedEnd += minutes * MINUTE
  }
  const lineOf = (step: S, begins: number): RunLine<S> => {
    const allowed = (state.minutes.get(step.id) ?? step.minutes) * MINUTE
    return { step, planned: planned.get(step.id) ?? 0, from: begins, to: begins + allowed, allowed, used: 0 }
  }
  const past = state.begun.flatMap(({ id, at }, nth) => {
    const step = steps.find((candidate) => candidate.id === id)
    if (!step) return []
    const ended = state.begun[nth + 1]?.at
    const until = ended ?? Math.max(now, at)
    const used = state.breaks.reduce(
      (left, pause) => left - Math.max(0, Math.min(pause.to, until) - Math.max(pause.from, at)),
      until - at,
    )
    const line = lineOf(step, at)
    return { ...line, used, to: ended ?? until + Math.max(0, line.allowed - used) }
  })
  // A meeting that nobody called is not late for ever.
  let end = past.at(-1)?.to ?? Math.max(from * MINUTE, now < to * MINUTE ? now : 0)
  const lateStart = Math.max(0, (past[0]?.from ?? end) - from * MINUTE)
  const coming = stillToCome(steps, state).map((step) => {
    const line = lineOf(step, end)
    end = line.to
    return line
  })
  const current = past.find(({ step }) => step.id === state.currentId)
  return {
    ...state,
    done: past.filter((line) => line !== current),
    current,
    coming,
    end,
    lateStart,
    over: end - plannedEnd,
  }
}
export type RunClock = ReturnType<typeof runClock<ShownStep>>

/** Minutes that are left for something that waits, if the meeting ends at `end`; negative when it is touched. */
export const slackOf = ({ latest }: Follower, end: number): number => latest - Math.floor(end / MINUTE)

/**
 * The cues of the steps to come, soonest first, for one person or for all. `waits`: it is given by "next", not by the clock, so that
 * no anthem is played into a speech that overruns. Such a cue stays for the first minute of its step.
 */
export const cuesAhead = ({ current, coming }: RunClock, personId: string | null) =>
  [...(current && current.used < MINUTE ? [current] : []), ...coming]
    .flatMap(({ step, from }) => [
      ...step.cues
        .filter(
          (cue) => (personId === null || cue.personId === personId) && (cue.before === 0 || step !== current?.step),
        )
        .map(({ text, name, before }) => ({
          text,
          name,
          at: from - before * MINUTE,
          waits: before === 0 && step !== current?.step,
        })),
      ...(personId !== null && step.whoIds.includes(personId)
        ? [{ text: step.title, name: step.who, at: from, waits: step !== current?.step }]
        : []),
    ])
    .sort((a, b) => a.at - b.at)

export const followerName = ({ why, title, meetingIds }: Follower, t: Say<"live">): string =>
  t(`why.${why}`, { title: meetingIds.length > 1 ? t("andOthers", { title, count: meetingIds.length }) : title })
