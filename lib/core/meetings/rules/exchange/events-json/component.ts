import ICAL from "ical.js"
import { namesIn } from "../../scope"
import type { Component } from "../ics/components"
import { type ContentLine, contentLine, parseLine } from "../ics/content-lines"
import { MAX_LINE } from "../programme"
import { allOf, field, isObject, isUnread, type Json, textOf } from "./fields"

/** Lists at the top of a file to which events refer by id: pretalx keeps rooms and speakers apart. */
export type Referred = {
  rooms: ReadonlyMap<string, string>
  people: ReadonlyMap<string, string>
  /** The names in the list that a key such as `stageId` refers to. */
  listFor(key: string): ReadonlyMap<string, string> | undefined
}

export const withoutId = (key: string): string => key.replace(/_?ids?$/i, "")

const CLOCK = /^\d{1,2}:\d{2}(?::\d{2})?$/
const padded = (clock: string): string => clock.replace(/^(\d):/, "0$1:")

/** A time as calendars write it, with its zone: texts, { dateTime, timeZone }, { date, time, tz }, or seconds or
 * milliseconds. */
function timeLine(at: number, name: string, value: unknown, day: string): ContentLine | null {
  const line = (text: string, zone = ""): ContentLine =>
    contentLine(at, name, [text], new Map(zone === "" ? [] : [["TZID", zone]]))
  const stamp = typeof value === "string" && /^\d{10}(?:\d{3})?$/.test(value) ? Number(value) : value
  if (typeof stamp === "number") {
    const instant = new Date(stamp > 1e11 ? stamp : stamp * 1000)
    return Number.isNaN(instant.getTime()) ? line(String(stamp)) : line(instant.toISOString())
  }
  if (typeof value === "string")
    return line(CLOCK.test(value.trim()) && day !== "" ? `${day}T${padded(value.trim())}` : value.trim())
  if (!isObject(value)) return null
  if (value.timestamp !== undefined) return timeLine(at, name, value.timestamp, day)
  const zone = textOf(value.timeZone ?? value.tz ?? value.timezone)
  const whole = textOf(value.dateTime)
  if (whole !== "") return line(whole, zone)
  const date = textOf(value.date)
  const time = textOf(value.time)
  return line(time === "" ? date : `${date}T${padded(time)}`, zone)
}

/** Minutes as a number, "1:30" or already "PT1H30M". */
function durationOf(value: unknown): string {
  const text = textOf(value)
  const clock = /^(\d{1,3}):(\d{2})(?::\d{2})?$/.exec(text)
  return clock ? `PT${clock[1]}H${clock[2]}M` : /^\d{1,5}$/.test(text) ? `PT${text}M` : text
}

const OF_PERSON: Readonly<Record<string, string>> = { declined: "DECLINED", decline: "DECLINED" }

function personLine(line: number, name: "ATTENDEE" | "ORGANIZER", person: unknown, { people }: Referred): ContentLine {
  const own = isObject(person) ? person : {}
  const mail = textOf(own.email ?? (isObject(own.emailAddress) ? own.emailAddress.address : undefined))
  const called = people.get(textOf(person)) ?? textOf(person)
  const answer = textOf(own.responseStatus ?? (isObject(own.status) ? own.status.response : undefined)).toLowerCase()
  const type = textOf(own.type).toLowerCase()
  const params = new Map([["CN", called]])
  if (OF_PERSON[answer]) params.set("PARTSTAT", OF_PERSON[answer])
  if (own.resource === true || type === "resource") params.set("CUTYPE", "ROOM")
  if (own.optional === true || type === "optional") params.set("ROLE", "OPT-PARTICIPANT")
  return contentLine(line, name, [mail === "" ? "" : `mailto:${mail}`], params)
}

const listOf = (value: unknown): readonly unknown[] =>
  Array.isArray(value)
    ? value
    : isObject(value) && textOf(value) === ""
      ? Object.values(value)
      : value === undefined
        ? []
        : [value]

/** An event of a JSON file as a VEVENT, so that it is read by the same rules as calendars. */
export function componentOf(entry: Json, line: number, referred: Referred): Component {
  const lines: ContentLine[] = []
  const add = (name: string, text: string): void => {
    if (text !== "") lines.push(contentLine(line, name, [text.replaceAll("\r\n", "\n")]))
  }
  const day = textOf(field(entry, "day")).slice(0, 10)
  const room = field(entry, "room")
  const rooms = listOf(room).map((reference) => referred.rooms.get(textOf(reference)) ?? textOf(reference))
  // Escaped as in a calendar, whose UID is taken as written.
  add("UID", ICAL.design.icalendar.value.text.toICAL(textOf(field(entry, "id"))))
  add("SUMMARY", textOf(field(entry, "title")))
  add("LOCATION", rooms.filter((name) => name !== "").join("; "))
  add("DESCRIPTION", textOf(field(entry, "text")).replace(/<[^<>]*>/g, ""))
  for (const [name, value] of [
    ["DTSTART", field(entry, "start")],
    ["DTEND", field(entry, "end")],
  ] as const) {
    const time = timeLine(line, name, value, day)
    if (time) lines.push(time)
  }
  const duration = field(entry, "duration")
  if (duration !== undefined) lines.push(contentLine(line, "DURATION", [durationOf(duration)]))
  if (/cancell?ed/i.test(textOf(field(entry, "state"))) || entry.isCancelled === true || entry.cancelled === true)
    add("STATUS", "CANCELLED")
  if (entry.transparency === "transparent" || entry.showAs === "free") add("TRANSP", "TRANSPARENT")
  for (const rule of listOf(entry.recurrence)) {
    const content = typeof rule === "string" ? parseLine(rule.slice(0, MAX_LINE), line) : null
    if (content && /^(?:RRULE|EXRULE|EXDATE|RDATE)$/.test(content.name)) lines.push(content)
  }
  const people = allOf(entry, "people")
    .flatMap(listOf)
    .flatMap((person): unknown[] =>
      typeof person === "string" && !referred.people.has(person) ? namesIn(person) : [person],
    )
  for (const person of people) lines.push(personLine(line, "ATTENDEE", person, referred))
  for (const key of Object.keys(entry).filter(isUnread)) {
    const names = referred.listFor(key)
    for (const text of listOf(entry[key]).map(textOf))
      add(`X-${names ? withoutId(key) : key}`, names?.get(text) ?? text)
  }
  const organiser = field(entry, "organiser")
  if (organiser !== undefined) lines.push(personLine(line, "ORGANIZER", organiser, referred))
  return { name: "VEVENT", line, lines, children: [] }
}
