import { groupedBy } from "@/lib/kernel/grouped"
import { isMeetingKind, kindFromWords } from "../../../schema/kinds"
import { isOnline, roomsIn } from "../../places"
import { type ProgrammeNote, type ProgrammePerson, type ReadInput, type ReportFault, shorten } from "../programme"
import { type Component, properties, property } from "./components"
import type { ContentLine } from "./content-lines"
import { bookedRooms, peopleOf } from "./people"
import type { IcsTime, TimeReader } from "./times"
import { readDuration, readStamp } from "./wall"

/** The length of an entry: whole days by the wall clock plus exact minutes, or an explicit end. */
export type Length = { days: number; minutes: number } | { end: IcsTime }

/** A VEVENT before it is expanded to its occurrences. */
export type Entry = {
  line: number
  uid: string
  title: string
  kind: string
  track: string
  description: string
  rooms: readonly string[]
  people: readonly ProgrammePerson[] | null
  note: string
  unread: ReadonlyMap<string, string>
  sequence: number
  /** When it was last changed, to tell the newer one of two copies. 0 = not said. */
  changed: number
  cancelled: boolean
  /** Takes no time, but may replace an occurrence that did. */
  free: boolean
  start: IcsTime
  length: Length
  isOpenEnded: boolean
  /** The occurrence of a recurring entry that this one replaces. `following`: and all after it. */
  replaces: { time: IcsTime; following: boolean } | null
  rules: readonly ContentLine[]
  exceptRules: readonly ContentLine[]
  added: readonly { time: IcsTime; rest: string }[]
  left: readonly IcsTime[]
  /** See `ReadInput`. */
  ofOnePerson?: true
}

export type EntryInput = {
  times: TimeReader
  tell: ReportFault
  notes: ProgrammeNote[]
  /** The calendar is a cancellation (METHOD:CANCEL). */
  cancelling: boolean
  /** The room whose calendar this is, or "". */
  ownRoom: string
  personId: (address: string, name: string) => string
} & Pick<ReadInput, "isRoom" | "kindNames" | "minutes" | "ofOnePerson">

const textOf = (component: Component, name: string): string => (property(component, name)?.value ?? "").trim()
const plainOf = (component: Component, name: string): string => textOf(component, name).toUpperCase()

/**
 * The end or duration of an entry, or one day for a whole-day entry. Null when it has none (a reminder), "told" when it
 * is invalid and has been reported.
 */
function lengthOf(
  component: Component,
  start: IcsTime,
  title: string,
  { times, tell }: EntryInput,
): Length | null | "told" {
  const end = property(component, "DTEND")
  if (end) {
    const time = times.time(end, title, start.zone)
    return time ? { end: time } : "told"
  }
  const duration = property(component, "DURATION")
  if (!duration) return start.date ? { days: 1, minutes: 0 } : null
  const length = readDuration(duration.value)
  if (length) return length
  tell(duration.line, "duration_unreadable", { text: shorten(duration.value, 30), title: shorten(title) })
  return "told"
}

function replacedBy(component: Component, start: IcsTime, title: string, { times, tell }: EntryInput) {
  const recurrence = property(component, "RECURRENCE-ID")
  if (!recurrence) return null
  const range = (recurrence.params.get("RANGE") ?? "").toUpperCase()
  if (range !== "" && range !== "THISANDFUTURE") {
    tell(recurrence.line, "range_unsupported", { title: shorten(title) })
    return "told"
  }
  const time = times.time(recurrence, title, start.zone)
  return time ? { time, following: range !== "" } : "told"
}

/** Outlook writes it before the title and leaves the entry as it was. */
const CANCELLED = /^(?:[[【(（]?已取消[】\])）:：]|[[【(（]取消[】\])）]|cancell?ed:)/i

/** Marked as free time: a memo that takes nobody's time. */
const isFree = (component: Component): boolean =>
  plainOf(component, "TRANSP") === "TRANSPARENT" || plainOf(component, "X-MICROSOFT-CDO-BUSYSTATUS") === "FREE"

/** Properties in which a program may keep rooms or people. Those of the large calendar programs hold their settings. */
const OPEN_PROPERTY =
  /^(?:RESOURCES$|CONTACT$|X-(?!(?:MICROSOFT|MS|GOOGLE|APPLE|MOZ|ALT|LIC|LOTUS|EVOLUTION|WR|HUIWU)-))/

const unreadIn = ({ lines }: Component): Map<string, string> =>
  new Map(
    [
      ...groupedBy(
        lines.filter(({ name }) => OPEN_PROPERTY.test(name)),
        ({ name }) => name,
      ),
    ].map(([name, same]) => [name.replace(/^X-/, ""), same.map(({ value }) => value.trim()).join("; ")]),
  )

/** The rooms that an entry names as its place, and the known ones that it has booked besides. */
function roomsOf(component: Component, place: string, { isRoom, ownRoom }: EntryInput): string[] {
  const booked = bookedRooms(component)
  const named = roomsIn(place, (name) => booked.includes(name) || isRoom?.(name) === true)
  const isFurther = (name: string): boolean => isRoom?.(name) === true && named.every((other) => isRoom(other))
  const rooms = [...new Set([...named, ...booked.filter((name) => named.length === 0 || isFurther(name))])]
  return rooms.length === 0 && ownRoom !== "" ? [ownRoom] : rooms
}

/** Reads a VEVENT. Null when it is left out (a reminder) or invalid; both are reported. */
export function readEntry(component: Component, input: EntryInput): Entry | null {
  const { line } = component
  const { times, tell, notes, cancelling, minutes } = input
  const place = textOf(component, "LOCATION")
  // Private appointments come without their title. They take their time all the same.
  const title = textOf(component, "SUMMARY") || place || "—"
  const startLine = property(component, "DTSTART")
  if (!startLine) {
    tell(line, "missing", { what: "DTSTART", title: shorten(title) })
    return null
  }
  // An entry without an id is known by what it says, so that importing the file again finds it.
  const uid = (property(component, "UID")?.value ?? "").trim() || `${startLine.value.trim()} ${title}`.slice(0, 200)
  const cancelled = cancelling || plainOf(component, "STATUS") === "CANCELLED" || CANCELLED.test(title)
  const free = !cancelled && isFree(component)
  const start = times.time(startLine, title)
  if (!start) return null
  const written = lengthOf(component, start, title, input)
  if (written === "told") return null
  const rooms = roomsOf(component, place, input)
  const length = written ?? (minutes && !free ? { days: 0, minutes } : null)
  if (length === null) {
    // A reminder takes no room.
    if (rooms.length > 0 && !free && !cancelled && !input.ofOnePerson)
      tell(line, "end_missing", { title: shorten(title) })
    else notes.push({ code: "no_end_left_out", line, title: shorten(title) })
    return null
  }
  const replaces = replacedBy(component, start, title, input)
  if (replaces === "told") return null
  const sequence = Number(property(component, "SEQUENCE")?.value ?? 0)
  const stamp = property(component, "LAST-MODIFIED") ?? property(component, "DTSTAMP")
  const categories = properties(component, "CATEGORIES")
    .flatMap(({ values }) => values.map((value) => value.trim()))
    .filter((value) => value !== "")
  const isKind = (category: string): boolean => isMeetingKind(kindFromWords(category, input.kindNames))
  const dates = (name: string) =>
    properties(component, name).flatMap((content) => times.list(content, title, start.zone))
  return {
    line,
    uid,
    title,
    start,
    length,
    isOpenEnded: written === null,
    replaces,
    rooms,
    cancelled,
    free,
    kind: categories.find(isKind) ?? "",
    track: categories.find((category) => !isKind(category)) ?? "",
    description: textOf(component, "DESCRIPTION"),
    people: peopleOf(component, input.personId),
    unread: unreadIn(component),
    // The address of an online meeting is not lost.
    note: isOnline(place) || /https?:/i.test(place) ? place : "",
    sequence: Number.isInteger(sequence) && sequence >= 0 ? sequence : 0,
    changed: readStamp(stamp?.value ?? "")?.wall ?? 0,
    rules: properties(component, "RRULE"),
    exceptRules: properties(component, "EXRULE"),
    added: dates("RDATE"),
    left: dates("EXDATE").map(({ time }) => time),
  }
}
