import { decoded, type Encoding } from "@/lib/kernel/decoded"
import type { Zone } from "@/lib/kernel/zoned"
import type { KindNames } from "../../schema/kinds"

const PROGRAMME_FORMATS = ["frab-xml", "frab-json", "events-json", "ics"] as const
export type ProgrammeFormat = (typeof PROGRAMME_FORMATS)[number]

/** frab files name speakers; calendars name attendees and chairs. */
type ProgrammeRole = "SPEAK" | "ATTEND" | "CHAIR"
/** `id`: the person's id in the file (frab id or guid, mail address), or the name when there is none. */
export type ProgrammePerson = { id: string; name: string; role: ProgrammeRole; optional: boolean }

/** A meeting as read from a programme or calendar. Minutes since the epoch. */
export type ProgrammeMeeting = {
  /** Stable across editions of the file: guid (frab), UID (calendar), or UID and recurrence id of an occurrence. */
  id: string
  /** The short id shown to readers: frab's number; otherwise `id`. */
  code: string
  /** Line of the file, from 1. */
  line: number
  title: string
  /** "" when the file gives none. */
  kind: string
  from: number
  to: number
  /** "" when none is given. */
  room: string
  /** The rooms that it takes besides. Undefined: the format has one room for an entry. */
  otherRooms?: readonly string[]
  track: string
  description: string
  /** null: the file contains no people. */
  people: readonly ProgrammePerson[] | null
  note: string
  /** SEQUENCE of a calendar entry; 0 in frab files. */
  sequence: number
  cancelled: boolean
  /** UID of the recurring entry this belongs to; null for a single meeting. */
  series: string | null
  /** Which times a calendar gave without a zone. With "start", the end follows from a length. */
  floating?: "start" | "both"
  /** The file gives no end, so it has the length of `ReadInput.minutes`. */
  isOpenEnded?: true
}

export const roomNamesOf = ({ room, otherRooms = [] }: ProgrammeMeeting): string[] =>
  [room, ...otherRooms].filter((name) => name !== "")

/** Something that was interpreted, or is no meeting. Shown before importing. `from`, `to`: days such as 2027-01-12. */
export type ProgrammeNote =
  | { code: "zone_assumed"; line: number; zone: Zone; count: number }
  | { code: "encoding_assumed"; line: number; encoding: string }
  | { code: "all_day_left_out" | "all_day_read"; line: number; title: string }
  | { code: "no_end_left_out" | "free_left_out"; line: number; title: string }
  | { code: "all_free_read"; line: number }
  | { code: "room_from_name"; line: number; room: string }
  | { code: "series"; line: number; title: string; count: number }
  | { code: "series_endless"; line: number; title: string; count: number; from: string; to: string }
  | { code: "series_over" | "following_alone"; line: number; title: string }
  | { code: "occurrence_in_gap"; line: number; title: string; at: string; zone: string }
  | { code: "exception_unmatched"; line: number; title: string; day: string }
  | { code: "older_copy" | "id_shared"; line: number; title: string; other: number }
  | { code: "room_unknown"; line: number; room: string }
  | { code: "cancelled_ignored"; line: number; count: number }

export type Programme = {
  format: ProgrammeFormat
  title: string
  /** The zone given for the whole file; null = none. */
  zone: Zone | null
  meetings: readonly ProgrammeMeeting[]
  notes: readonly ProgrammeNote[]
  /** The texts under keys that no reader knows, by the id of the entry. */
  unread?: ReadonlyMap<string, ReadonlyMap<string, string>>
  /** What could not be read, with line and reason. The rest of the file is not affected. */
  left: readonly Fault[]
}

/** Possible faults. Texts are messages `exchange.faults.<code>` with `line` and `data`. */
type FaultCode =
  | "not_utf8"
  | "too_big"
  | "too_many_lines"
  | "line_too_long"
  | "too_deep"
  | "too_many_values"
  | "too_many_meetings"
  | "unknown_format"
  | "xml_doctype"
  | "xml_broken"
  | "json_broken"
  | "not_frab"
  | "ics_broken"
  | "not_a_calendar"
  | "empty"
  | "missing"
  | "wrong_value"
  | "text_too_long"
  | "zone_unknown"
  | "time_unreadable"
  | "time_in_gap"
  | "duration_unreadable"
  | "ends_before_start"
  | "end_missing"
  | "too_long"
  | "rule_unreadable"
  | "rule_too_frequent"
  | "rule_too_many"
  | "too_many_rules"
  | "range_unsupported"
  | "rule_untried"
export type Fault = { line: number; code: FaultCode; data: Readonly<Record<string, string | number>> }

/** `faults`: why nothing can be read. Empty as soon as one entry could be read; the others are `programme.left` then. */
export type ProgrammeRead = { programme: Programme; faults: readonly Fault[] }
/** What the reader of one format returns: `faults` are about single entries or lines. */
export type ReaderResult = { programme: Omit<Programme, "left">; faults: readonly Fault[] }

/** Minutes since the epoch, both ends included. */
export type Window = { from: number; to: number }

/**
 * How to read a file. `zone`: for times without one. `window`: recurring entries give their occurrences inside it.
 * Without a window, endless and very long ones are read where the file has other meetings, and for a year.
 */
export type ReadInput = {
  zone: Zone
  window: Window | null
  /** True for the name of a known room, which is never taken apart (第一、二会议室 may be one room). */
  isRoom?: (name: string) => boolean
  /** How long an entry without an end lasts. Without it, such an entry is left out. */
  minutes?: number | null
  /** The office's names for kinds, by which a calendar's category is told from a track. */
  kindNames?: KindNames
  /** It is somebody's own calendar: entries of whole days and of any length take their time. */
  ofOnePerson?: true
}

export const MAX_BYTES = 10 * 1_048_576
export const MAX_LINES = 200_000
export const MAX_LINE = 65_536
export const MAX_DEPTH = 32
export const MAX_MEETINGS = 20_000
/** Limit for the occurrences of a rule that is read as a whole, the same as for the office's own series. */
export const MAX_OCCURRENCES = 400
/** Limit inside a window: daily for three years. */
export const MAX_IN_WINDOW = 1100
/** Limit for the recurring entries of one calendar. Each takes some milliseconds. */
export const MAX_RULES = 500
const MAX_FAULTS = MAX_MEETINGS

/** A fault after which reading cannot continue. */
export class Unreadable extends Error {
  constructor(readonly fault: Fault) {
    super(fault.code)
  }
}

export type ReportFault = (line: number, code: FaultCode, data?: Fault["data"]) => void

/** Collects faults in the order in which they are found. */
export function faultList(): { tell: ReportFault; faults: Fault[] } {
  const faults: Fault[] = []
  const tell: ReportFault = (line, code, data = {}) => {
    if (faults.length < MAX_FAULTS) faults.push({ line, code, data })
  }
  return { tell, faults }
}

/** The text of a file (see `decoded`). Throws `not_utf8` with the first line that is no text. */
export function decodeFile(bytes: Uint8Array): { text: string; encoding: Encoding } {
  const read = decoded(bytes)
  if (read) return read
  throw new Unreadable({ line: 1 + badLine(bytes), code: "not_utf8", data: {} })
}

/** Index of the first line that is not UTF-8. */
function badLine(bytes: Uint8Array): number {
  const [before = ""] = new TextDecoder("utf-8").decode(bytes).split("\ufffd", 1)
  return before.split("\n").length - 1
}

export const shorten = (text: string, most = 60): string => {
  const signs = Array.from(text)
  return signs.length > most ? `${signs.slice(0, most).join("")}…` : text
}
