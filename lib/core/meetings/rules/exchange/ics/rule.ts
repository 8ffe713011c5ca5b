import ICAL from "ical.js"
import { RRuleTemporal } from "rrule-temporal"
import { DAY } from "@/lib/kernel/day-minutes"
import { MAX_IN_WINDOW, MAX_OCCURRENCES, type Window } from "../programme"
import { readStamp, utcStamp, type Wall } from "./wall"

export type Rule = {
  /** Without its UNTIL. */
  recur: ICAL.Recur
  /** The last possible start; null = none given. */
  until: Wall | null
}
export type RuleFault = "rule_unreadable" | "rule_too_frequent"

/** ical.js ignores parts that it does not know, such as RSCALE=CHINESE, and reads COUNT=0 as no count. */
const PART =
  /^(?:(?:COUNT|INTERVAL)=[1-9]\d{0,8}|(?:FREQ|UNTIL|WKST|BY(?:SECOND|MINUTE|HOUR|(?:MONTH|YEAR)?DAY|WEEKNO|MONTH|SETPOS))=[A-Z\d+,-]{1,400})$/

/** Parts of RFC 7529 that say what holds anyway. */
const USUAL = new Set(["RSCALE=GREGORIAN", "SKIP=OMIT", ""])

function parseRecur(parts: readonly string[]): ICAL.Recur | null {
  try {
    return ICAL.Recur.fromString(parts.join(";"))
  } catch {
    return null
  }
}

/**
 * Reads an RRULE or EXRULE. Rules are expanded on the wall clock, so `wallOfUtc` converts an UNTIL in UTC. Refuses
 * invalid rules and rules more frequent than daily.
 */
export function readRule(value: string, wallOfUtc: (minutes: number) => Wall): Rule | RuleFault {
  const parts = value
    .replace(/\s/g, "")
    .toUpperCase()
    .split(";")
    .filter((part) => !USUAL.has(part))
  const names = new Set(parts.map((part) => part.split("=")[0]))
  if (names.size < parts.length || !parts.every((part) => PART.test(part))) return "rule_unreadable"
  const until = parts.find((part) => part.startsWith("UNTIL="))
  const recur = parseRecur(parts.filter((part) => part !== until))
  if (!recur?.freq) return "rule_unreadable"
  const often = ["BYMINUTE", "BYSECOND"].some((name) => recur.getComponent(name).length > 1)
  if (often || ["SECONDLY", "MINUTELY", "HOURLY"].includes(recur.freq)) return "rule_too_frequent"
  if (until === undefined) return { recur, until: null }
  const last = readStamp(until.slice("UNTIL=".length))
  if (!last || recur.count !== null) return "rule_unreadable"
  // A date as UNTIL includes the whole day.
  return { recur, until: last.date ? last.wall + 1439 : last.utc ? wallOfUtc(last.wall) : last.wall }
}

/**
 * Between which walls a rule with a COUNT has its last occurrence. Counting thousands of occurrences takes seconds; these
 * bounds usually settle whether that is needed.
 */
function lastOf({ freq, count, interval: every, parts }: ICAL.Recur, start: Wall): { from: Wall; to: Wall } {
  const steps = (count ?? 1) - 1
  const filtered = Object.keys(parts).some((name) => !/^BY(?:DAY|HOUR|MINUTE|SECOND)$/.test(name))
  const perDay = parts.BYHOUR?.length ?? 1
  if (freq === "WEEKLY") {
    const weeks = Math.floor(steps / ((parts.BYDAY?.length ?? 1) * perDay)) * every
    return {
      from: start + (weeks - 1) * 7 * DAY,
      to: filtered ? Number.POSITIVE_INFINITY : start + (weeks + every) * 7 * DAY,
    }
  }
  const days = Math.floor(steps / perDay) * (freq === "DAILY" ? every : 1)
  const exact = freq === "DAILY" && !filtered && !parts.BYDAY
  return { from: start + days * DAY, to: exact ? start + (days + 1) * DAY : Number.POSITIVE_INFINITY }
}

/** True when the occurrences of a long rule must be counted one by one to know those in the window. */
export function mustCount({ recur }: Rule, start: Wall, window: Window): boolean {
  if (recur.count === null || recur.count <= MAX_OCCURRENCES) return false
  const last = lastOf(recur, start)
  return last.from <= window.to && last.to >= window.from
}

/**
 * The occurrences of a rule in the window, in wall minutes and in order; none when it ends before it starts. Without a
 * window "too_many" for an endless rule and for one with more than MAX_OCCURRENCES; inside one above MAX_IN_WINDOW.
 * "unreadable" when rrule-temporal rejects the rule or searches too long. The iterator of ical.js has no such limit.
 */
export function occurrences(
  { recur, until }: Rule,
  start: Wall,
  window: Window | null,
): Wall[] | "too_many" | "unreadable" {
  if (until !== null && until < start) return []
  if (window === null && until === null && (recur.count === null || recur.count > MAX_OCCURRENCES)) return "too_many"
  if (window !== null && window.to < start) return []
  let text = until === null ? recur.toString() : `${recur.toString()};UNTIL=${utcStamp(until)}`
  if (window && recur.count !== null && recur.count > MAX_OCCURRENCES) {
    const last = lastOf(recur, start)
    if (last.to < window.from) return []
    if (last.from > window.to) text = text.replace(/;?COUNT=\d+/, "")
  }
  try {
    const expanded = new RRuleTemporal({
      rruleString: `DTSTART:${utcStamp(start)}\nRRULE:${text}`,
      maxIterations: 5000,
      maxCandidateEvaluations: 50_000,
    })
    const found = window
      ? expanded.between(new Date(Math.max(start, window.from) * 60_000), new Date(window.to * 60_000), true)
      : expanded.all((_, index) => index <= MAX_OCCURRENCES)
    if (found.length > (window ? MAX_IN_WINDOW : MAX_OCCURRENCES)) return "too_many"
    if (window === null && found.length === 0) return "unreadable"
    return found.map((occurrence) => Math.floor(occurrence.epochMilliseconds / 60_000))
  } catch {
    return "unreadable"
  }
}
