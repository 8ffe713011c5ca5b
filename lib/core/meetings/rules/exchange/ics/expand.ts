import { LONGEST_MEETING } from "../../meeting-time"
import { type ProgrammeMeeting, type ReportFault, shorten, type Window } from "../programme"
import type { Entry, Length } from "./entry"
import { type ExpandInput, occurrenceAt, type Start, startsOf } from "./starts"
import type { IcsTime } from "./times"
import { instantAt, utcStamp, wallDay, wallText } from "./wall"
import { wallIn } from "./zones"

function instantOf(time: IcsTime, title: string, tell: ReportFault): number | null {
  const { minutes, gap } = instantAt(time.wall, time.zone)
  if (!gap) return minutes
  tell(time.line, "time_in_gap", { text: wallText(time.wall), title: shorten(title), zone: time.zone.name })
  return null
}

const endOf = ({ wall, zone, length }: Start): number =>
  "end" in length
    ? instantAt(length.end.wall, length.end.zone).minutes
    : instantAt(wall + length.days * 1440, zone).minutes + length.minutes

/** One occurrence as a meeting. Null when its time is not possible for a meeting, which has been reported. */
function meetingAt(entry: Entry, id: string, series: string | null, from: number, to: number, tell: ReportFault) {
  const { line, title, kind, track, description, rooms, people, note, sequence, cancelled, start } = entry
  if (to <= from) {
    tell(start.line, "ends_before_start", { title: shorten(title) })
    return null
  }
  if (to - from > LONGEST_MEETING && !entry.ofOnePerson) {
    const hours = Math.round((to - from) / 60)
    tell(start.line, "too_long", { title: shorten(title), hours, most: LONGEST_MEETING / 60 })
    return null
  }
  const [room = "", ...otherRooms] = rooms
  const meeting: ProgrammeMeeting = {
    id,
    code: id,
    line,
    title,
    kind,
    from,
    to,
    room,
    otherRooms,
    track,
    description,
    people,
    note,
    sequence,
    cancelled,
    series,
  }
  const hasOwnEnd = "end" in entry.length && entry.rules.length + entry.added.length === 0
  if (entry.isOpenEnded) meeting.isOpenEnded = true
  if (start.floating) meeting.floating = hasOwnEnd ? "both" : "start"
  return meeting
}

const occurrenceId = (uid: string, instant: number): string => `${uid}#${utcStamp(instant)}`

/** An entry that stands alone, or a changed occurrence of `master` with the id of the one it replaces. */
export function single(entry: Entry, master: Entry | undefined, { tell, notes }: ExpandInput): ProgrammeMeeting[] {
  const { start, length, uid, replaces, free } = entry
  if (free) return []
  const from = instantOf(start, entry.title, tell)
  if (from === null || ("end" in length && instantOf(length.end, entry.title, tell) === null)) return []
  if (replaces?.following) notes.push({ code: "following_alone", line: entry.line, title: shorten(entry.title) })
  const id = replaces ? occurrenceId(uid, occurrenceAt(replaces.time, master ?? entry)) : uid
  const meeting = meetingAt(entry, id, replaces ? uid : null, from, endOf({ ...start, length }), tell)
  return meeting ? [meeting] : []
}

/** The end as a length, so that it holds for every occurrence. Null when start or end do not exist, which is reported. */
function ownLength({ start, length, title }: Entry, tell: ReportFault): Length | null {
  if (!("end" in length)) return length
  const first = instantOf(start, title, tell)
  const last = instantOf(length.end, title, tell)
  return first === null || last === null ? null : { days: 0, minutes: last - first }
}

/** An occurrence after a change of "this and all following": moved by as much as the first of them. */
function following(change: Entry, master: Entry, at: Start, own: Length): Start {
  const { zone } = master.start
  const replaced = wallIn(zone, occurrenceAt(change.replaces?.time ?? master.start, master))
  const moved = wallIn(zone, instantAt(change.start.wall, change.start.zone).minutes) - replaced
  return { wall: at.wall + moved, zone: at.zone, length: own }
}

/**
 * The occurrences of a recurring entry, without those that `changes` replace. "long" when it has no end in sight and a
 * window is needed. An occurrence in a gap of the clock uses the offset before it (RFC 5545 §3.3.5) and is noted.
 */
export function series(
  entry: Entry,
  changes: readonly Entry[],
  window: Window | null,
  input: ExpandInput,
): ProgrammeMeeting[] | "long" {
  const { line, title, uid, start, free } = entry
  const { tell, notes } = input
  if (free) return []
  const own = ownLength(entry, tell)
  const starts = own && startsOf(entry, own, window, input)
  if (starts === "long") return "long"
  if (!starts) return []
  const replacedAt = (change: Entry): number => occurrenceAt(change.replaces?.time ?? change.start, entry)
  const replaced = new Set(changes.filter(({ replaces }) => !replaces?.following).map(replacedAt))
  const later = changes
    .filter(({ replaces }) => replaces?.following)
    .map((change) => ({ change, from: replacedAt(change), length: ownLength(change, tell) }))
    .sort((a, b) => b.from - a.from)
  const meetings: ProgrammeMeeting[] = []
  let count = 0
  for (const [at, first] of [...starts].sort(([a], [b]) => a - b)) {
    if (replaced.has(at)) continue
    const since = later.find(({ from }) => from <= at)
    const occurrence = since?.length ? following(since.change, entry, first, since.length) : first
    const { minutes: from, gap } = instantAt(occurrence.wall, occurrence.zone)
    if (gap)
      notes.push({
        code: "occurrence_in_gap",
        line,
        title: shorten(title),
        at: wallText(occurrence.wall),
        zone: occurrence.zone.name,
      })
    const made = meetingAt(since?.change ?? entry, occurrenceId(uid, at), uid, from, endOf(occurrence), tell)
    // A fault in one occurrence is in all of them.
    if (!made) return meetings
    meetings.push(made)
    count += 1
  }
  const endless = window && entry.rules.some(({ value }) => !/COUNT=|UNTIL=/i.test(value))
  if (starts.size === 0 && !window) notes.push({ code: "series_over", line, title: shorten(title) })
  else if (endless) {
    const days = { from: wallDay(wallIn(start.zone, window.from)), to: wallDay(wallIn(start.zone, window.to)) }
    notes.push({ code: "series_endless", line, title: shorten(title), count, ...days })
  } else notes.push({ code: "series", line, title: shorten(title), count })
  return meetings
}
