import { isSitting } from "@/lib/core/meeting-state/rules"
import type { MeetingState } from "@/lib/core/meeting-state/schema"
import type { Interval } from "@/lib/kernel/interval"
import type { RunPress } from "../schema"
import { FINISHED, runState } from "./run"

const MINUTE = 60_000
/** Minutes before its time from which a meeting may really begin. Steps that are called earlier are a rehearsal. */
const EARLIEST_START = 30

export const isRehearsalTime = ({ from }: Interval, at: number): boolean => at < (from - EARLIEST_START) * MINUTE

/** What marks say of their meeting. A sheet that was run through before the meeting's time was a rehearsal, and says nothing. */
export function phaseOfRun(marks: readonly RunPress[], meeting: Interval): "inSession" | "closed" | null {
  const last = runState(marks).begun.at(-1)
  if (!last) return null
  if (last.id === FINISHED) return last.at > meeting.from * MINUTE ? "closed" : null
  return isRehearsalTime(meeting, last.at) ? null : "inSession"
}

/** The state that a meeting gets when its marks grow from `before` to `after`; null when it stays. */
export function stateAfterMarks(
  state: MeetingState,
  meeting: Interval,
  before: readonly RunPress[],
  after: readonly RunPress[],
): MeetingState | null {
  const phase = phaseOfRun(after, meeting)
  if (state.phase === "closed" || phase === phaseOfRun(before, meeting)) return null
  const since = (phase && runState(after).begun.at(-1)?.at) ?? after.at(-1)?.at ?? 0
  if (phase === null) return state.phase === "inSession" ? { phase: "doorsOpen", since, reason: "" } : null
  return phase === "inSession" && isSitting(state.phase) ? null : { phase, since, reason: "" }
}

/** The marks as they are shown: a meeting that was closed elsewhere has ended on its sheet too. */
export function marksUnder(
  { phase, since }: MeetingState,
  marks: readonly RunPress[],
  now: number,
): readonly RunPress[] {
  if (phase !== "closed") return marks
  const { begun, currentId } = runState(marks)
  const at = Math.max(Math.min(since, now), begun.at(-1)?.at ?? 0)
  return currentId === FINISHED
    ? marks
    : [...marks, { nonce: "closed", kind: "next", stepId: FINISHED, minutes: 0, at }]
}
