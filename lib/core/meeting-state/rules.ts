import type { Interval } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { MeetingPhase, MeetingState } from "./schema"

const MINUTE = 60_000
/** Minutes after its planned end for which a meeting that nobody closes is taken to run on. */
export const LONGEST_OVERRUN = 360

/** `byClock`: nobody has recorded this phase, and it is taken from the planned times. */
export type ShownPhase = { readonly phase: MeetingPhase; readonly byClock: boolean }

export const isSitting = (phase: MeetingPhase): boolean => phase === "inSession" || phase === "reopened"

/** When a meeting was closed, in milliseconds; null for one that is not. */
export const closedAt = ({ phase, since }: Pick<MeetingState, "phase" | "since">): number | null =>
  phase === "closed" ? since : null

/**
 * The phase that every screen shows. Many meetings are held without anybody pressing anything, so the planned times (in
 * minutes) stand in for what was not recorded. `now` is in milliseconds.
 */
export function phaseAt({ phase }: Pick<MeetingState, "phase">, { from, to }: Interval, now: number): ShownPhase {
  if (phase === "closed") return { phase, byClock: false }
  if (now >= (isSitting(phase) ? to + LONGEST_OVERRUN : to) * MINUTE) return { phase: "closed", byClock: true }
  return !isSitting(phase) && now >= from * MINUTE ? { phase: "inSession", byClock: true } : { phase, byClock: false }
}

const NEXT_PHASES: Readonly<Record<MeetingPhase, readonly MeetingPhase[]>> = {
  notBegun: ["doorsOpen", "inSession", "closed"],
  doorsOpen: ["notBegun", "inSession", "closed"],
  inSession: ["doorsOpen", "closed"],
  closed: ["reopened"],
  reopened: ["closed"],
}

export const mayFollow = (before: MeetingPhase, after: MeetingPhase): boolean => NEXT_PHASES[before].includes(after)

/** Minutes after its planned end for which a meeting that nobody began may still run. */
const USUAL_OVERRUN = 60

/** When a meeting is taken to have closed unless a time is typed: now while it may still run, otherwise at its planned end. */
export function usualEnd({ phase }: MeetingState, { from, to }: Interval, now: number): number {
  const latest = to + (isSitting(phase) ? LONGEST_OVERRUN : USUAL_OVERRUN)
  return now > from * MINUTE && now < latest * MINUTE ? now : to * MINUTE
}

/**
 * The instant of closing for a typed time, which has whole minutes. The current minute means now, so that a scan of some seconds
 * ago still counts. Refuses ends_before_start and time_in_future.
 */
export function typedEnd(typed: number, { from }: Interval, now: number): Outcome<number> {
  const at = typed <= now && now < typed + MINUTE ? now : typed
  if (at < from * MINUTE) return refuse({ code: "ends_before_start" })
  return at > now && now > from * MINUTE ? refuse({ code: "time_in_future" }) : accept(at)
}
