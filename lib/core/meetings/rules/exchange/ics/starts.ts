import { MAX_IN_WINDOW, type ProgrammeNote, type ReportFault, shorten, type Window } from "../programme"
import type { ContentLine } from "./content-lines"
import type { Entry, Length } from "./entry"
import { mustCount, occurrences, readRule } from "./rule"
import type { IcsTime } from "./times"
import { instantAt, readDuration, readStamp, type Wall, wallDay } from "./wall"
import { wallIn } from "./zones"

/** `failed`: the number of rules that took long or could not be expanded, to protect against malicious files. */
export type ExpandInput = { tell: ReportFault; notes: ProgrammeNote[]; failed: { rules: number } }

const MOST_FAILED = 10

/** When an occurrence begins on the wall clock, and how long it lasts. */
export type Start = { wall: Wall; zone: IcsTime["zone"]; length: Length }

/** One rule's starts, "long" when only a window ends it, null when it cannot be expanded, which has been reported. */
function ruled({ start, title }: Entry, line: ContentLine, window: Window | null, input: ExpandInput) {
  const values = { title: shorten(title), rule: shorten(line.value, 80) }
  if (input.failed.rules >= MOST_FAILED) {
    input.tell(line.line, "rule_untried", values)
    return null
  }
  const rule = readRule(line.value, (minutes) => wallIn(start.zone, minutes))
  if (typeof rule === "string") {
    input.tell(line.line, rule, values)
    return null
  }
  const bounds = window && { from: wallIn(start.zone, window.from), to: wallIn(start.zone, window.to) }
  if (bounds && mustCount(rule, start.wall, bounds)) input.failed.rules += 1
  const found = occurrences(rule, start.wall, bounds)
  if (typeof found === "object") return found
  if (found === "too_many" && window === null) return "long" as const
  input.failed.rules += 1
  input.tell(line.line, found === "too_many" ? "rule_too_many" : "rule_unreadable", { ...values, most: MAX_IN_WINDOW })
  return null
}

/** The length of a PERIOD among the added dates, or the entry's own length. */
function periodLength(rest: string, time: IcsTime, own: Length): Length {
  const duration = rest === "" ? null : readDuration(rest)
  if (duration) return duration
  const end = rest === "" ? null : readStamp(rest)
  return end ? { end: { ...time, wall: end.wall } } : own
}

const instant = ({ wall, zone }: Pick<IcsTime, "wall" | "zone">): number => instantAt(wall, zone).minutes
const clock = (wall: Wall): number => ((wall % 1440) + 1440) % 1440
/** A date stands for the whole day. So does midnight of the same clock, where the meeting begins at another time. */
const isDay = (time: IcsTime, start: IcsTime): boolean =>
  time.date || (clock(time.wall) === 0 && clock(start.wall) !== 0 && time.zone.name === start.zone.name)

/** The instant of the occurrence that a date or time (RECURRENCE-ID, RDATE) stands for. */
export function occurrenceAt(time: IcsTime, { start }: Entry): number {
  const own = time.floating ? { ...time, zone: start.zone } : time
  return instant(isDay(own, start) ? { wall: own.wall - clock(own.wall) + clock(start.wall), zone: start.zone } : own)
}

/**
 * Every occurrence of an entry by its instant: RRULE and RDATE without EXRULE and EXDATE. Rules follow the wall clock of
 * the start's zone. "long" when a window is needed; null when a rule cannot be read, which has been reported.
 */
export function startsOf(
  entry: Entry,
  own: Length,
  window: Window | null,
  input: ExpandInput,
): Map<number, Start> | "long" | null {
  const { start, rules, exceptRules, added, left, title } = entry
  const walls = new Set<Wall>(rules.length === 0 ? [start.wall] : [])
  for (const rule of rules) {
    const found = ruled(entry, rule, window, input)
    if (typeof found !== "object" || found === null) return found
    for (const wall of found) walls.add(wall)
  }
  const sorted = [...walls].sort((a, b) => a - b)
  const span = {
    from: instant({ ...start, wall: sorted[0] ?? 0 }),
    to: instant({ ...start, wall: sorted.at(-1) ?? 0 }),
  }
  for (const rule of sorted.length === 0 ? [] : exceptRules) {
    const found = ruled(entry, rule, span, input)
    if (typeof found !== "object" || found === null) return null
    for (const wall of found) walls.delete(wall)
  }
  const starts = new Map<number, Start>()
  for (const wall of walls) starts.set(instant({ wall, zone: start.zone }), { wall, zone: start.zone, length: own })
  for (const { time, rest } of added) {
    const wall = time.date ? time.wall + clock(start.wall) : time.wall
    const from = time.date ? { ...time, wall, zone: start.zone } : time
    starts.set(instant(from), { wall, zone: from.zone, length: periodLength(rest, time, own) })
  }
  for (const time of left) {
    const day = wallDay(time.wall)
    const gone = isDay(time, start)
      ? [...starts].filter(([, candidate]) => wallDay(candidate.wall) === day).map(([at]) => at)
      : [instant(time)].filter((at) => starts.has(at))
    for (const at of gone) starts.delete(at)
    if (gone.length === 0 && [...starts.values()].some((other) => wallDay(other.wall) === day))
      input.notes.push({ code: "exception_unmatched", line: time.line, title: shorten(title), day })
  }
  return starts
}
