import { type Component, componentsOf, properties, property } from "@/lib/core/meetings/rules/exchange/ics/components"
import { contentLine, contentLines } from "@/lib/core/meetings/rules/exchange/ics/content-lines"
import { calendarsOf, readCalendars } from "@/lib/core/meetings/rules/exchange/ics/read-ics"
import { readStamp } from "@/lib/core/meetings/rules/exchange/ics/wall"
import { faultList, shorten, Unreadable } from "@/lib/core/meetings/rules/exchange/programme"
import { DAY } from "@/lib/kernel/day-minutes"
import { groupedBy } from "@/lib/kernel/grouped"
import { type Interval, overlaps } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { storable } from "@/lib/kernel/storable"
import type { Zone } from "@/lib/kernel/zoned"
import { BUSY_MARK, type BusyCalendar, type BusyTime } from "../schema/busy"
import { NEIGHBOUR_LIMITS as MOST } from "../schema/inputs"

export type BusyRefusal =
  | { readonly code: "busy_broken"; readonly line: number }
  | { readonly code: "busy_huge"; readonly mb: number; readonly times: number; readonly names: number }

const HUGE = refuse({ code: "busy_huge", mb: MOST.mb, times: MOST.times, names: MOST.names })
const broken = (line: number) => refuse({ code: "busy_broken", line })

/** The period for which busy times are exchanged. */
export const sharedPeriod = (now: number): Interval => ({
  from: now - MOST.daysBack * DAY,
  to: now + MOST.daysAhead * DAY,
})

/** Each time once, in order. Times are never joined: one that equals an agreed request must stay recognisable. */
export function distinctTimes(times: readonly BusyTime[]): BusyTime[] {
  const firmFirst = [...times].sort((a, b) => a.from - b.from || a.to - b.to || +a.tentative - +b.tentative)
  return firmFirst
    .filter(({ from, to }, at) => firmFirst[at - 1]?.from !== from || firmFirst[at - 1]?.to !== to)
    .map(({ from, to, tentative }) => ({ from, to, tentative }))
}

/** The periods of a VFREEBUSY (RFC 5545 §3.6.4) as entries. */
const entriesOfPeriods = (component: Component): Component[] =>
  properties(component, "FREEBUSY").flatMap(({ line, params, values }) => {
    const type = params.get("FBTYPE")?.toUpperCase()
    return (type === "FREE" ? [] : values).map((period) => {
      const [start = "", end = ""] = period.trim().split("/")
      const status = type === "BUSY-TENTATIVE" ? "TENTATIVE" : "CONFIRMED"
      const texts = { UID: period, DTSTART: start, [end.includes("P") ? "DURATION" : "DTEND"]: end, STATUS: status }
      const lines = Object.entries(texts).map(([name, text]) => contentLine(line, name, [text]))
      return { name: "VEVENT", line, lines, children: [] }
    })
  })

const withPeriods = (calendar: Component): Component => ({
  ...calendar,
  children: calendar.children.flatMap((child) => (child.name === "VFREEBUSY" ? entriesOfPeriods(child) : child)),
})

const isTentative = (entry: Component): boolean =>
  ["STATUS", "X-MICROSOFT-CDO-BUSYSTATUS"].some((name) => /^tentative/i.test(property(entry, name)?.value ?? ""))

const nameOf = (text: string): string => shorten(storable(text), 50)

function read(bytes: Uint8Array, zone: Zone, window: Interval): Outcome<BusyCalendar, BusyRefusal> {
  const { tell, faults } = faultList()
  const calendars = calendarsOf(componentsOf(contentLines(bytes, tell).lines, tell)).map(withPeriods)
  // A calendar that was cut off would free the times that it has lost.
  const cut = faults.find(({ code }) => code === "ics_broken")
  if (cut) return broken(cut.line)
  const { programme } = readCalendars(calendars, { zone, window, ofOnePerson: true }, tell)
  if (programme.meetings.length === 0 && faults[0]) return broken(faults[0].line)
  const tentative = new Set(calendars.flatMap(({ children }) => children.filter(isTentative).map(({ line }) => line)))
  const entries = programme.meetings
    .filter((entry) => !entry.cancelled && overlaps(entry, window))
    .map((entry) => ({ ...entry, tentative: tentative.has(entry.line) }))
  const mark = calendars[0] && property(calendars[0], BUSY_MARK)
  const people = mark
    ? [...groupedBy(entries, ({ id }) => nameOf(id.split(".")[0] ?? ""))].map(([key, own]) => ({
        key,
        name: nameOf(own[0]?.title ?? ""),
        times: distinctTimes(own),
      }))
    : [{ key: "", name: nameOf(programme.title), times: distinctTimes(entries) }]
  if (entries.length > MOST.times || people.length > MOST.names) return HUGE
  const writtenAt = mark ? readStamp(mark.value)?.wall : null
  if (writtenAt === undefined) return broken(mark?.line ?? 1)
  return accept({ people, writtenAt, leftOut: new Set(faults.map(({ line }) => line)).size })
}

/**
 * Reads who is busy when from a calendar: another installation's, in which each entry names its person, or any other, which is
 * one person's. Titles, places and notes are dropped here.
 */
export function readBusy(bytes: Uint8Array, zone: Zone, now: number): Outcome<BusyCalendar, BusyRefusal> {
  if (bytes.byteLength > MOST.mb * 2 ** 20) return HUGE
  try {
    return read(bytes, zone, sharedPeriod(now))
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error
    return error.fault.code.startsWith("too_many") ? HUGE : broken(error.fault.line)
  }
}
