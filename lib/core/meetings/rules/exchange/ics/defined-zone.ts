import ICAL from "ical.js"
import { DAY } from "@/lib/kernel/day-minutes"
import type { LocalZone } from "../local-time"
import { type Component, properties, property } from "./components"
import { readRule } from "./rule"
import { offsetMinutes, readStamp, type Wall } from "./wall"

/** Clock changes are computed between these. Later times keep the last offset. */
const FIRST: Wall = Date.UTC(100, 0) / 60_000
const LAST: Wall = Date.UTC(2100, 0) / 60_000
/** Limit for the changes that a zone lists by their dates. */
const MAX_DATES = 300
/** Limit for the years that the rules of all zones in a file span. A zone of Outlook has two rules from 1601. */
export const MAX_RULE_YEARS = 20_000

const timeAt = (wall: Wall): ICAL.Time => ICAL.Time.fromDateTimeString(new Date(wall * 60_000).toJSON().slice(0, 19))

/** ical.js never returns from some other rules, such as a daily one for 30 February. */
const isOnceAYear = ({ freq, interval, parts }: ICAL.Recur): boolean =>
  freq === "YEARLY" &&
  interval === 1 &&
  !parts.BYWEEKNO &&
  (!parts.BYDAY || "BYMONTH" in parts || "BYYEARDAY" in parts) &&
  Object.entries(parts).every(([name, list = []]) => list.length <= (/^BY(?:MONTH|YEAR)DAY$/.test(name) ? 7 : 1))

/** A STANDARD or DAYLIGHT part as ical.js needs it. Null when it is invalid or its rules pass the limit. */
function observanceOf(part: Component, budget: { years: number }): ICAL.Component | null {
  const start = readStamp(property(part, "DTSTART")?.value ?? "")?.wall
  const [from = "", to = ""] = ["TZOFFSETFROM", "TZOFFSETTO"].map((name) => property(part, name)?.value.trim())
  if (start === undefined || ![from, to].every((offset) => /^[+-][01]\d{3}/.test(offset))) return null
  const observance = new ICAL.Component(part.name.toLowerCase())
  observance.addPropertyWithValue("dtstart", timeAt(start))
  observance.addProperty(ICAL.Property.fromString(`TZOFFSETFROM:${from}`))
  observance.addProperty(ICAL.Property.fromString(`TZOFFSETTO:${to}`))
  // ical.js reads one date of each RDATE, and no DTSTART beside them.
  const dates = properties(part, "RDATE").flatMap(({ values }) => values.flatMap((text) => readStamp(text)?.wall ?? []))
  for (const wall of [start, ...dates]) observance.addPropertyWithValue("rdate", timeAt(wall))
  const written = property(part, "RRULE")
  if (!written) return observance
  const rule = readRule(written.value, (utc) => utc + offsetMinutes(from.slice(0, 5)))
  if (typeof rule === "string" || !isOnceAYear(rule.recur)) return null
  const until = Math.min(rule.until ?? LAST, LAST)
  budget.years -= Math.max(1, (until - start) / (365 * DAY))
  observance.addPropertyWithValue("rrule", Object.assign(rule.recur, { until: timeAt(until) }))
  return budget.years < 0 ? null : observance
}

/** The zone that a VTIMEZONE defines. Null when it is invalid or too large. `budget`: what is left of MAX_RULE_YEARS. */
export function readZone(name: string, { children }: Component, budget: { years: number }): LocalZone | null {
  const dates = children.flatMap((part) => properties(part, "RDATE").flatMap(({ values }) => values))
  if (children.length + dates.length > MAX_DATES) return null
  const component = new ICAL.Component("vtimezone")
  const zone = new ICAL.Timezone({ component, tzid: name })
  try {
    for (const part of children) {
      const observance = observanceOf(part, budget)
      if (!observance) return null
      component.addSubcomponent(observance)
    }
    // Expands all rules, once.
    zone.utcOffset(timeAt(LAST))
  } catch {
    return null
  }
  // ical.js answers UTC for the time before the first change.
  const [first] = zone.changes
  zone.changes.unshift({ ...first, year: 0, utcOffset: first.prevUtcOffset })
  const offsets = new Map<Wall, number>()
  const offsetAt = (wall: Wall): number => {
    const offset = offsets.get(wall) ?? zone.utcOffset(timeAt(Math.max(FIRST, Math.min(wall, LAST)))) / 60
    offsets.set(wall, offset)
    return offset
  }
  return {
    name,
    at: (day, clock) => {
      const wall = Date.parse(`${day}T00:00:00Z`) / 60_000 + clock
      if (Number.isNaN(wall)) return null
      // An hour that is skipped or repeated has the offset before the change (RFC 5545 §3.3.5).
      const before = offsetAt(wall - DAY)
      const after = offsetAt(wall)
      const offset = offsetAt(wall - Math.abs(after - before))
      return { minutes: wall - offset, gap: offset < after }
    },
  }
}
