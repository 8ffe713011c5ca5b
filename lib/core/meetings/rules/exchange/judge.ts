import type { Ask, Importer, Judged } from "@/lib/core/imports/rules/judge"
import type { Reshaped } from "@/lib/core/imports/schema/list"
import { resolveLocalTime } from "@/lib/kernel/clock-change"
import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { enumerated } from "@/lib/kernel/listed"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { dayOf, timeOf, type Zone } from "@/lib/kernel/zoned"
import { askMinutes } from "../import/ask-minutes"
import { askNamesake } from "../import/ask-namesake"
import { askRoom, assumedRoomsNote, withRoomsTogether } from "../import/ask-room"
import { namesById } from "../import/billed"
import type { SheetContext } from "../import/by-values"
import type { SCHEDULE_COLUMNS, ScheduleRow } from "../import/fields"
import type { Situation } from "../import/judge"
import { SCHEDULE } from "../import/list"
import { askRepeatedTime } from "../import/repeated-time"
import { timetableOf } from "../import/timetable"
import { changeOf, showTimes, takesChange, titlesNote } from "../import/verdicts"
import { isZone } from "./local-time"
import { matchedRoomId, matchedRoomTitle } from "./match-rooms"
import { type ProgrammeContext, type ProgrammePlan, planProgramme, toldOf } from "./plan-programme"
import { MAX_MEETINGS, type ProgrammeMeeting, type ProgrammeRead, roomNamesOf } from "./programme"
import { askUnreadKeys } from "./unread-keys"

/** What can be mended in the preview. Times and people are shown beside it. */
const FIELDS = ["title", "kind", "track", "room", "description", "note"] as const
/** So many notes of a programme are shown. */
const NOTES = 50

type Context = Omit<ProgrammeContext, "choices"> & Pick<Situation, "venues">

const mended = (meeting: ProgrammeMeeting, { values }: ScheduleRow): ProgrammeMeeting => ({
  ...meeting,
  title: textOf(values.title) || meeting.title,
  kind: textOf(values.kind),
  room: textOf(values.room),
  track: textOf(values.track),
  description: textOf(values.description),
  note: textOf(values.note),
})

/** Asks about a time without a zone that the clocks repeat. With a zone, RFC 5545 §3.3.5 says that it is the first. */
function withChosenTimes(meeting: ProgrammeMeeting, row: ScheduleRow, zone: Zone): ProgrammeMeeting {
  if (!meeting.floating) return meeting
  const choose = (minutes: number): number => {
    const day = dayOf(fromMinutes(minutes), zone)
    const time = timeOf(fromMinutes(minutes), zone)
    if (resolveLocalTime(day, time, zone).ok) return minutes
    const which = askRepeatedTime((doubt) => row.ask("title", doubt, meeting.title), String(meeting.line), day, time)
    const chosen = resolveLocalTime(day, time + which, zone)
    return chosen.ok ? chosen.value : minutes
  }
  const from = choose(meeting.from)
  const to = meeting.floating === "both" ? choose(meeting.to) : from + meeting.to - meeting.from
  if (to <= from && !row.isStopped)
    row.note(null, "exchange.faults.ends_before_start", "error", { title: meeting.title })
  return { ...meeting, from, to }
}

/** The answers about rooms that the office does not have, as `planProgramme` takes them. */
function roomChoices(
  { items, unknownRooms }: ProgrammePlan,
  rows: readonly ScheduleRow[],
  context: Context,
): Record<string, string> {
  const choices: Record<string, string> = {}
  const unknown = new Map(unknownRooms.map((room) => [room.name, room]))
  const waiting = unknownRooms.filter((room) => room.waiting > 0).map(({ name }) => name)
  const house = withRoomsTogether(context, waiting, rows[0]?.source.doubts)
  for (const [at, { said }] of items.entries())
    for (const name of roomNamesOf(said)) {
      const room = unknown.get(name)
      const answer = room && askRoom((doubt) => rows[at]?.ask("room", doubt), room, house, room.waiting === 0)
      if (room && answer) choices[room.key] = answer
    }
  return choices
}

/** A programme or calendar as a schedule: a row for each meeting, and one with an error for each entry that cannot be read. */
export function programmeImporter(
  { programme, faults }: ProgrammeRead,
  sheets: SheetContext,
  context: Context,
): Importer<SheetContext, typeof SCHEDULE_COLUMNS, ProgrammePlan> {
  const meetings = faults.length > 0 ? [] : programme.meetings
  const zone = programme.zone && isZone(programme.zone) ? programme.zone : context.event.zone
  const unread = [...faults, ...programme.left]
  const reshaped: Reshaped = {
    fields: FIELDS,
    isSure: true,
    rows: [
      ...meetings.map((meeting) => ({ row: meeting.line, cells: FIELDS.map((field) => meeting[field]) })),
      ...unread.map(({ line }) => ({ row: line, cells: [] })),
    ],
  }
  function judge(all: readonly ScheduleRow[], ask: Ask): Judged<ProgrammePlan> {
    for (const [at, { code, data }] of unread.entries())
      all[meetings.length + at]?.note(null, `exchange.faults.${code}`, "error", data)
    const read = askUnreadKeys({ ...programme, meetings }, ask).flatMap((meeting, at) => {
      const row = all[at]
      if (!row || row.status !== undefined) return []
      if (meeting.room !== meetings[at]?.room) row.values.room ??= meeting.room
      const minutes = meeting.isOpenEnded ? askMinutes(row) : meeting.to - meeting.from
      if (minutes === null) {
        row.note(null, "end_declined", "note")
        row.settle("skipped")
        return []
      }
      const timed = withChosenTimes({ ...mended(meeting, row), to: meeting.from + minutes }, row, zone)
      return meeting.floating && row.isStopped ? [] : [{ row, meeting: timed }]
    })
    const rows = read.map(({ row }) => row)
    const accepted = { ...programme, meetings: read.map(({ meeting }) => meeting) }
    const choices = roomChoices(planProgramme(accepted, { ...context, choices: {} }), rows, context)
    const plan = planProgramme(accepted, {
      ...context,
      choices,
      choosePerson: (at, ids) =>
        askNamesake(
          rows[at],
          textOf(rows[at]?.values.title),
          context.participants.filter(({ id }) => ids.includes(id)),
        ),
      takes: (at, change) => read.slice(at, at + 1).some(({ row, meeting }) => takesChange(row, meeting.title, change)),
    })
    for (const [at, { said, action, values, changes, problems }] of plan.items.entries()) {
      const row = rows[at] as ScheduleRow
      row.problems.push(...problems)
      showTimes(row, [values], context.event.zone)
      if (values.room.kind !== "undecided")
        row.show(
          "room",
          [values.room, ...values.otherRooms].map((room) => matchedRoomTitle(room, context.rooms)),
        )
      if (said.people?.length)
        row.show(programme.format.startsWith("frab") ? "speaker" : "scope", [
          enumerated(said.people.map(({ name }) => name)),
        ])
      if (action === "skip") row.note(null, "cancelled_line", "note", { value: said.title.slice(0, 60) })
      row.settle(action === "skip" ? "skipped" : action === "error" ? "waiting" : action, changes.map(changeOf))
    }
    const notes = programme.notes.slice(0, NOTES).map(({ code, ...data }) => ({ code: `exchange.notes.${code}`, data }))
    const sessions = plan.items.map(({ values }) => values).filter(({ cancelled }) => !cancelled)
    const rooms = sessions.flatMap(({ room, otherRooms }) => [room, ...otherRooms])
    const titles = new Map(
      [...groupedBy(rooms, (room) => matchedRoomId(room) ?? "")].map(([id, [room]]) => [
        id,
        room ? matchedRoomTitle(room, context.rooms) : "",
      ]),
    )
    return {
      timetable: timetableOf(
        sessions.map((values) => toldOf(values)),
        titles,
        context.event.zone,
        namesById(context.participants),
      ),
      writes: plan,
      notes: [...assumedRoomsNote(plan.unknownRooms), ...notes, ...titlesNote("schedule_not_in_file", plan.notInFile)],
    }
  }
  return { list: { ...SCHEDULE, most: 2 * MAX_MEETINGS, reshape: () => reshaped }, context: sheets, judge }
}
