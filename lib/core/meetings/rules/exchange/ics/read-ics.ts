import { DAY } from "@/lib/kernel/day-minutes"
import { isPlace } from "../../places"
import {
  faultList,
  MAX_MEETINGS,
  MAX_RULES,
  type ProgrammeMeeting,
  type ProgrammeNote,
  type ReaderResult,
  type ReadInput,
  type ReportFault,
  shorten,
  Unreadable,
  type Window,
} from "../programme"
import { idsByAddress } from "../shared-address"
import { type Component, componentsOf, property } from "./components"
import { contentLines } from "./content-lines"
import { withoutCopies } from "./copies"
import { type Entry, readEntry } from "./entry"
import { series, single } from "./expand"
import { type ExpandInput, occurrenceAt } from "./starts"
import { timeReader } from "./times"
import { instantAt } from "./wall"
import { zoneFinder } from "./zones"

const YEAR = 366 * DAY

/** The calendars of a file. Throws when there is none, or something else beside them. */
export function calendarsOf(roots: readonly Component[]): readonly Component[] {
  const calendars = roots.filter(({ name }) => name === "VCALENDAR")
  const [stray] = roots.filter(({ name }) => name !== "VCALENDAR")
  if (calendars.length > 0 && !stray) return calendars
  const data = { text: stray?.name.slice(0, 20) ?? "" }
  throw new Unreadable({ line: stray?.line ?? 1, code: "not_a_calendar", data })
}

/**
 * Reads a calendar (RFC 5545, and the older vCalendar as far as it is the same). Times may be in UTC, in a zone (known
 * by name or defined in the file) or floating. Recurring entries become their occurrences. Tasks, journals and alarms
 * are skipped; whole-day entries count when they take a room or people. Sizes are limited.
 */
export function readIcs(bytes: Uint8Array, input: ReadInput): ReaderResult {
  const { tell, faults } = faultList()
  const { lines, encoding } = contentLines(bytes, tell)
  const { programme, entries } = readCalendars(calendarsOf(componentsOf(lines, tell)), input, tell)
  const encodingNotes: ProgrammeNote[] =
    encoding && !encoding.startsWith("utf")
      ? [{ code: "encoding_assumed", line: 1, encoding: encoding === "gb18030" ? "GBK" : encoding.toUpperCase() }]
      : []
  const notes = [...encodingNotes, ...programme.notes]
  if (entries === 0 && faults.length === 0 && notes.length === 0) tell(1, "empty")
  return { programme: { ...programme, notes }, faults }
}

/** The meetings of calendars, and how many entries they came from. */
export function readCalendars(calendars: readonly Component[], input: ReadInput, tell: ReportFault) {
  const notes: ProgrammeNote[] = []
  const head = (name: string) =>
    calendars.map((calendar) => (property(calendar, name)?.value ?? "").trim()).find((value) => value !== "") ?? ""
  const zoneOf = zoneFinder(calendars)
  const named = head("X-WR-TIMEZONE") === "" ? null : zoneOf(head("X-WR-TIMEZONE"))
  const times = timeReader(named ?? input.zone, zoneOf, tell)
  const personId = idsByAddress()
  const entries = calendars.flatMap((calendar) => {
    const cancelling = property(calendar, "METHOD")?.value.trim().toUpperCase() === "CANCEL"
    const events = calendar.children.filter(({ name }) => name === "VEVENT")
    const ownRoom = roomOfCalendar(calendar, input)
    if (ownRoom !== "") notes.push({ code: "room_from_name", line: calendar.line, room: ownRoom })
    return events.flatMap(
      (event) => readEntry(event, { ...input, times, tell, notes, cancelling, ownRoom, personId }) ?? [],
    )
  })
  const { line, count } = times.assumed()
  if (count > 0 && !named) notes.unshift({ code: "zone_assumed", line, zone: input.zone, count })
  const whole = withoutAddresses(withoutCopies(settleFreeTime(entries, input, notes), notes)).map((entry) =>
    wholeDays({ ...entry, ofOnePerson: input.ofOnePerson }, notes),
  )
  const meetings = meetingsOf(whole, input.window, { tell, notes, failed: { rules: 0 } })
  const programme: ReaderResult["programme"] = {
    format: "ics",
    title: head("NAME") || head("X-WR-CALNAME"),
    notes,
    zone: named?.name ?? null,
    unread: new Map(whole.map(({ uid, unread }) => [uid, unread])),
    meetings: meetings.sort((a, b) => a.line - b.line || a.from - b.from),
  }
  return { programme, entries: entries.length }
}

/** The room after which a calendar is named, as that of a room's mailbox is: "Library", "Library bookings". */
function roomOfCalendar(calendar: Component, { isRoom, ofOnePerson }: ReadInput): string {
  const name = ((property(calendar, "NAME") ?? property(calendar, "X-WR-CALNAME"))?.value ?? "").trim()
  if (name === "" || ofOnePerson) return ""
  const bare = name.replace(
    /^(?:calendar|bookings?)\W{1,5}|\W{1,5}(?:calendar|bookings?|schedule)$|的?(?:日历|日程|预[订约])$/giu,
    "",
  )
  return [name, bare].find((text) => isRoom?.(text)) ?? (!isRoom && isPlace(bare) ? bare : "")
}

/**
 * An entry that is marked as free time is a memo. A published programme marks every session so, in order not to block its
 * subscribers' calendars: where no entry with a time is busy, all are meetings.
 */
function settleFreeTime(
  entries: readonly Entry[],
  { ofOnePerson }: ReadInput,
  notes: ProgrammeNote[],
): readonly Entry[] {
  const timed = entries.filter(({ start, cancelled }) => !start.date && !cancelled)
  const isProgramme = !ofOnePerson && timed.every(({ free }) => free)
  if (isProgramme && timed[0]) notes.push({ code: "all_free_read", line: timed[0].line })
  const settled = entries.map((entry) => (isProgramme && !entry.start.date ? { ...entry, free: false } : entry))
  for (const { free, line, title } of settled)
    if (free) notes.push({ code: "free_left_out", line, title: shorten(title) })
  return settled
}

/** An entry of whole days takes its rooms and people from midnight to midnight, day by day; without any it is a memo. */
function wholeDays(entry: Entry, notes: ProgrammeNote[]): Entry {
  const { start, length, line, rooms, people, rules, added } = entry
  if (!start.date) return entry
  const title = shorten(entry.title)
  if (entry.free || (rooms.length === 0 && !people?.length && !entry.ofOnePerson)) {
    if (!entry.free) notes.push({ code: "all_day_left_out", line, title })
    return { ...entry, free: true }
  }
  notes.push({ code: "all_day_read", line, title })
  // Some programs end a single day on itself.
  const days = ("end" in length ? Math.round((length.end.wall - start.wall) / DAY) : length.days) || 1
  const more = Array.from({ length: Math.min(Math.max(0, days - 1), 400) }, (_, day) => ({
    time: { ...start, wall: start.wall + (day + 1) * DAY },
    rest: "",
  }))
  const single = rules.length + added.length === 0
  return {
    ...entry,
    start: { ...start, date: false },
    length: { days: single ? Math.min(days, 1) : days, minutes: 0 },
    added: single ? more : added,
  }
}

/**
 * Places of several lines are a room and its address. Where the file knows one address for the room, the room alone
 * names it.
 */
function withoutAddresses(entries: readonly Entry[]): Entry[] {
  const addresses = new Map<string, Set<string>>()
  const cut = (place: string): [room: string, address: string] => {
    const [room = "", ...rest] = place.split("\n").map((line) => line.trim())
    return [room, rest.join(" ")]
  }
  for (const [room, address] of entries.flatMap(({ rooms }) => rooms.map(cut)))
    if (address !== "") addresses.set(room, (addresses.get(room) ?? new Set()).add(address))
  const named = (place: string): string => {
    const [room, address] = cut(place)
    return address === "" || addresses.get(room)?.size === 1 ? room : `${room} ${address}`
  }
  return entries.map((entry) => ({ ...entry, rooms: entry.rooms.map(named) }))
}

function meetingsOf(entries: readonly Entry[], window: Window | null, input: ExpandInput): ProgrammeMeeting[] {
  const meetings: ProgrammeMeeting[] = []
  const add = (made: readonly ProgrammeMeeting[]): void => {
    meetings.push(...made)
    if (meetings.length > MAX_MEETINGS)
      throw new Unreadable({ line: made[0]?.line ?? 1, code: "too_many_meetings", data: { most: MAX_MEETINGS } })
  }
  const masters = new Map(entries.flatMap((entry) => (entry.replaces ? [] : [[entry.uid, entry]])))
  const changes = new Map<string, Entry[]>()
  for (const entry of entries) if (entry.replaces) changes.set(entry.uid, [...(changes.get(entry.uid) ?? []), entry])
  const long: Entry[] = []
  let rules = 0
  for (const [uid, entry] of masters) {
    const own = changes.get(uid) ?? []
    rules += entry.rules.length + entry.exceptRules.length > 0 ? 1 : 0
    if (rules > MAX_RULES) throw new Unreadable({ line: entry.line, code: "too_many_rules", data: { most: MAX_RULES } })
    if (entry.rules.length + entry.added.length > 0) {
      const made = series(entry, own, window, input)
      if (made === "long") long.push(entry)
      else add(made)
      continue
    }
    const start = instantAt(entry.start.wall, entry.start.zone).minutes
    if (!own.some(({ replaces }) => replaces && occurrenceAt(replaces.time, entry) === start))
      add(single(entry, undefined, input))
  }
  for (const [uid, own] of changes)
    for (const entry of own) {
      const master = masters.get(uid)
      // A change of all following occurrences is part of their series.
      const repeats = master && master.rules.length + master.added.length > 0
      if (!(repeats && entry.replaces?.following)) add(single(entry, master, input))
    }
  const usual = usualWindow(meetings, long)
  for (const entry of long) {
    const made = series(entry, changes.get(entry.uid) ?? [], usual, input)
    if (made !== "long") add(made)
  }
  return meetings
}

/**
 * Where recurring entries without an end are read when no window is asked for: where the other meetings are, at least
 * for a year from the last of their first days, and three years at most.
 */
function usualWindow(others: readonly ProgrammeMeeting[], long: readonly Entry[]): Window {
  const first = long.reduce((last, { start }) => Math.max(last, instantAt(start.wall, start.zone).minutes), 0)
  const from = others.reduce(
    (least, other) => Math.min(least, other.from),
    others.length > 0 ? Number.POSITIVE_INFINITY : first,
  )
  const to = others.reduce((most, other) => Math.max(most, other.to), Math.max(from, first) + YEAR)
  return { from: Math.max(from - (others.length > 0 ? 1.5 * DAY : 0), to - 3 * YEAR), to }
}
