import { execFileSync, spawnSync } from "node:child_process"
import ICAL from "ical.js"

/** Every date of a calendar as ical.js expands it: "start/end title @ place". */
export function expanded(text) {
  const calendar = new ICAL.Component(ICAL.parse(text))
  if (calendar.getFirstPropertyValue("method") === "CANCEL") return []
  const all = calendar.getAllSubcomponents("vevent")
  const line = ({ startDate, endDate }, { summary, location }) =>
    `${startDate.toJSDate().toISOString()}/${endDate.toJSDate().toISOString()} ${summary} @ ${location ?? ""}`
  return all
    .filter((entry) => !entry.hasProperty("recurrence-id") && entry.getFirstPropertyValue("status") !== "CANCELLED")
    .flatMap((entry) => {
      const event = new ICAL.Event(entry)
      if (!event.isRecurring()) return line(event, event)
      const lines = []
      for (let days = event.iterator(), next = days.next(); next; next = days.next()) {
        const date = event.getOccurrenceDetails(next)
        lines.push(line(date, date.item))
      }
      return lines
    })
    .sort()
}

/** Debian's own, because another Python on the path lacks its packages. */
const PYTHON = "/usr/bin/python3"

/** Debian's packages python3-gi and gir1.2-ical-3.0. */
export const hasLibical = (): boolean =>
  spawnSync(PYTHON, ["-c", "import gi; gi.require_version('ICalGLib', '3.0')"]).status === 0

/** What libical objects to in each calendar (RFC 5545 and 5546), and its dates in the words of `expanded`. */
export function readWithLibical(texts: readonly string[]): { errors: string[]; dates: string[] }[] {
  const input = JSON.stringify(texts)
  const read = execFileSync(PYTHON, ["tests/support/libical.py"], { input, encoding: "utf8", maxBuffer: 2 ** 26 })
  const iso = (seconds: number): string => new Date(seconds * 1000).toISOString()
  return JSON.parse(read).map(({ errors, dates }) => ({
    errors,
    dates: dates.map(([start, end, title, place]) => `${iso(start)}/${iso(end)} ${title} @ ${place}`).sort(),
  }))
}
