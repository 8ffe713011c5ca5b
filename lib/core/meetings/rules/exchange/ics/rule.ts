import { RRuleTemporal } from "rrule-temporal"
import { DAY } from "@/lib/kernel/day-minutes"
import { MAX_IN_WINDOW, MAX_OCCURRENCES, type Window } from "../programme"
import { readStamp, type Wall } from "./wall"

export type Rule = {
  text: string
  /** The last possible start; null = none given. */
  until: Wall | null
  count: number | null
}
export type RuleFault = "rule_unreadable" | "rule_too_frequent"

const PARTS = new Set(
  "FREQ INTERVAL COUNT UNTIL BYDAY BYMONTHDAY BYYEARDAY BYWEEKNO BYMONTH BYSETPOS BYHOUR BYMINUTE BYSECOND WKST".split(
    " ",
  ),
)
const FREQUENCIES = new Set(["DAILY", "WEEKLY", "MONTHLY", "YEARLY"])
const TOO_FREQUENT = new Set(["SECONDLY", "MINUTELY", "HOURLY"])
const VALUE = /^[A-Z0-9+,-]{1,400}$/i

/** Wall minutes as a UTC timestamp, as the library expects. */
const stamp = (wall: Wall): string => `${new Date(wall * 60_000).toISOString().slice(0, 19).replace(/[-:]/g, "")}Z`

/** Parts of RFC 7529 that say what holds anyway. */
const USUAL = new Set(["RSCALE=GREGORIAN", "SKIP=OMIT", ""])

/**
 * Reads an RRULE or EXRULE. Rules are expanded on the wall clock, so `wallOfUtc` converts an UNTIL in UTC. Refuses
 * invalid rules and rules more frequent than daily.
 */
export function readRule(value: string, wallOfUtc: (minutes: number) => Wall): Rule | RuleFault {
  const parts = new Map<string, string>()
  for (const piece of value.replace(/\s/g, "").toUpperCase().split(";")) {
    if (USUAL.has(piece)) continue
    const [name = "", content = ""] = piece.split("=")
    if (!PARTS.has(name) || parts.has(name) || !VALUE.test(content) || piece.split("=").length !== 2)
      return TOO_FREQUENT.has(content) ? "rule_too_frequent" : "rule_unreadable"
    parts.set(name, content)
  }
  const frequency = parts.get("FREQ") ?? ""
  if (TOO_FREQUENT.has(frequency)) return "rule_too_frequent"
  if (!FREQUENCIES.has(frequency)) return "rule_unreadable"
  const count = parts.get("COUNT")
  const until = parts.get("UNTIL")
  if (count !== undefined && until !== undefined) return "rule_unreadable"
  const often = ["BYMINUTE", "BYSECOND"].some((name) => (parts.get(name) ?? "").includes(","))
  if (often) return "rule_too_frequent"
  for (const name of ["COUNT", "INTERVAL"]) {
    const written = parts.get(name)
    if (written !== undefined && !/^[1-9]\d{0,8}$/.test(written)) return "rule_unreadable"
  }
  let last: Wall | null = null
  if (until !== undefined) {
    const read = readStamp(until)
    if (!read) return "rule_unreadable"
    // A date as UNTIL includes the whole day.
    const wall = read.date ? read.wall + 1439 : read.utc ? wallOfUtc(read.wall) : read.wall
    parts.set("UNTIL", stamp(wall))
    last = wall
  }
  const text = [...parts].map(([name, content]) => `${name}=${content}`).join(";")
  return { text, until: last, count: count === undefined ? null : Number(count) }
}

/**
 * Between which walls a rule with a COUNT has its last occurrence. Counting thousands of occurrences takes seconds; these
 * bounds usually settle whether that is needed.
 */
function lastOf({ text, count }: Rule, start: Wall): { from: Wall; to: Wall } {
  const part = (name: string): string => new RegExp(`(?:^|;)${name}=([^;]*)`).exec(text)?.[1] ?? ""
  const steps = (count ?? 1) - 1
  const every = Number(part("INTERVAL") || 1)
  const filtered = /BY(?!DAY|HOUR|MINUTE|SECOND)/.test(text)
  const perDay = part("BYHOUR").split(",").length
  if (part("FREQ") === "WEEKLY") {
    const weeks = Math.floor(steps / (part("BYDAY").split(",").length * perDay)) * every
    return {
      from: start + (weeks - 1) * 7 * DAY,
      to: filtered ? Number.POSITIVE_INFINITY : start + (weeks + every) * 7 * DAY,
    }
  }
  const days = Math.floor(steps / perDay) * (part("FREQ") === "DAILY" ? every : 1)
  const exact = part("FREQ") === "DAILY" && !filtered && part("BYDAY") === ""
  return { from: start + days * DAY, to: exact ? start + (days + 1) * DAY : Number.POSITIVE_INFINITY }
}

/** True when the occurrences of a long rule must be counted one by one to know those in the window. */
export function mustCount(rule: Rule, start: Wall, window: Window): boolean {
  if (rule.count === null || rule.count <= MAX_OCCURRENCES) return false
  const last = lastOf(rule, start)
  return last.from <= window.to && last.to >= window.from
}

/**
 * The occurrences of a rule in the window, in wall minutes and in order; none when it ends before it starts. Without a
 * window "too_many" for an endless rule and for one with more than MAX_OCCURRENCES; inside one above MAX_IN_WINDOW.
 * "unreadable" when the library rejects the rule or searches too long.
 */
export function occurrences(rule: Rule, start: Wall, window: Window | null): Wall[] | "too_many" | "unreadable" {
  if (rule.until !== null && rule.until < start) return []
  if (window === null && rule.until === null && (rule.count === null || rule.count > MAX_OCCURRENCES)) return "too_many"
  if (window !== null && window.to < start) return []
  let { text } = rule
  if (window && rule.count !== null && rule.count > MAX_OCCURRENCES) {
    const last = lastOf(rule, start)
    if (last.to < window.from) return []
    if (last.from > window.to) text = text.replace(/;?COUNT=\d+/, "")
  }
  try {
    const expanded = new RRuleTemporal({
      rruleString: `DTSTART:${stamp(start)}\nRRULE:${text}`,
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
