import { fingerprint } from "@/lib/kernel/fingerprint"
import { fromMinutes, type Interval } from "@/lib/kernel/interval"
import { dayOf, timeOf, type Zone } from "@/lib/kernel/zoned"

export type RequestFacts = {
  /** What is asked for now. Null when its meeting is cancelled or has no time. */
  readonly time: Interval | null
  readonly answer: string
  readonly answeredFor: Interval | null
  readonly proposed: Interval | null
}

/** `askAgain`: the time has changed since the answer. */
export type RequestState = "waiting" | "yes" | "no" | "other" | "askAgain" | "calledOff"

export const isSameTime = (a: Interval, b: Interval | null): boolean => a.from === b?.from && a.to === b.to

/** An answer holds for the time that it was given for. Taking the time that the neighbour has proposed needs no second answer. */
export function requestState({ time, answer, answeredFor, proposed }: RequestFacts): RequestState {
  if (!time) return "calledOff"
  if (answer !== "yes" && answer !== "no" && answer !== "other") return "waiting"
  if (answer === "other" && isSameTime(time, proposed)) return "yes"
  return isSameTime(time, answeredFor) ? answer : "askAgain"
}

/** Changes when the question does, so that nobody answers one that they have not read. */
export const requestStamp = ({ time, leaderName }: { time: Interval | null; leaderName: string }): string =>
  fingerprint(`${time?.from} ${time?.to} ${leaderName}`)

/** A time as a form holds it. */
export const typedTimeOf = ({ from, to }: Interval, zone: Zone) => ({
  day: dayOf(fromMinutes(from), zone),
  from: timeOf(fromMinutes(from), zone),
  to: timeOf(fromMinutes(to), zone).replace("00:00", "24:00"),
})
