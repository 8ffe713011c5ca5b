import type { Importer, Judged } from "@/lib/core/imports/rules/judge"
import type { Reshaped } from "@/lib/core/imports/schema/list"
import { enumerated } from "@/lib/kernel/listed"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { askRoom, assumedRoomsNote } from "../import/ask-room"
import type { SCHEDULE_COLUMNS, SheetContext } from "../import/fields"
import type { Situation } from "../import/judge"
import { SCHEDULE } from "../import/list"
import type { ScheduleRow } from "../import/sheets"
import { changeOf, showTimes, takesChange, titlesNote } from "../import/verdicts"
import { matchedRoomTitle } from "./match-rooms"
import { type ProgrammeContext, type ProgrammePlan, planProgramme } from "./plan-programme"
import { MAX_MEETINGS, type ProgrammeMeeting, type ProgrammeRead } from "./programme"

/** What can be mended in the preview. Times and people are shown beside it. */
const FIELDS = ["title", "kind", "room", "note"] as const
/** So many notes of a programme are shown. */
const NOTES = 50

type Context = Omit<ProgrammeContext, "choices"> & Pick<Situation, "venues">

const mended = (meeting: ProgrammeMeeting, { values }: ScheduleRow): ProgrammeMeeting => ({
  ...meeting,
  title: textOf(values.title) || meeting.title,
  kind: textOf(values.kind),
  room: textOf(values.room),
  note: textOf(values.note),
})

/** The answers about rooms that the office does not have, as `planProgramme` takes them. */
function roomChoices(
  { items, unknownRooms }: ProgrammePlan,
  rows: readonly ScheduleRow[],
  context: Context,
): Record<string, string> {
  const choices: Record<string, string> = {}
  const unknown = new Map(unknownRooms.map((room) => [room.name, room]))
  for (const [at, { said }] of items.entries()) {
    const room = unknown.get(said.room)
    const answer = room && askRoom((doubt) => rows[at]?.ask("room", doubt), room, context, room.waiting === 0)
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
  const unread = [...faults, ...programme.left]
  const reshaped: Reshaped = {
    fields: FIELDS,
    isSure: true,
    rows: [
      ...meetings.map((meeting) => ({ row: meeting.line, cells: FIELDS.map((field) => meeting[field]) })),
      ...unread.map(({ line }) => ({ row: line, cells: [] })),
    ],
  }
  function judge(all: readonly ScheduleRow[]): Judged<ProgrammePlan> {
    for (const [at, { code, data }] of unread.entries())
      all[meetings.length + at]?.note(null, `exchange.faults.${code}`, "error", data)
    const read = meetings.flatMap((meeting, at) => {
      const row = all[at]
      return row && row.status === undefined ? [{ row, meeting: mended(meeting, row) }] : []
    })
    const rows = read.map(({ row }) => row)
    const accepted = { ...programme, meetings: read.map(({ meeting }) => meeting) }
    const choices = roomChoices(planProgramme(accepted, { ...context, choices: {} }), rows, context)
    const plan = planProgramme(accepted, {
      ...context,
      choices,
      takes: (at, change) => read.slice(at, at + 1).some(({ row, meeting }) => takesChange(row, meeting.title, change)),
    })
    for (const [at, { said, action, values, changes, problems }] of plan.items.entries()) {
      const row = rows[at] as ScheduleRow
      row.problems.push(...problems)
      showTimes(row, [values], context.event.zone)
      if (values.room.kind !== "undecided") row.show("room", [matchedRoomTitle(values.room, context.rooms)])
      if (said.people?.length) row.show("scope", [enumerated(said.people.map(({ name }) => name))])
      if (action === "skip") row.note(null, "cancelled_line", "note", { value: said.title.slice(0, 60) })
      row.settle(action === "skip" ? "skipped" : action === "error" ? "waiting" : action, changes.map(changeOf))
    }
    const notes = programme.notes.slice(0, NOTES).map(({ code, ...data }) => ({ code: `exchange.notes.${code}`, data }))
    return {
      writes: plan,
      notes: [...assumedRoomsNote(plan.unknownRooms), ...notes, ...titlesNote("schedule_not_in_file", plan.notInFile)],
    }
  }
  return { list: { ...SCHEDULE, most: 2 * MAX_MEETINGS, reshape: () => reshaped }, context: sheets, judge }
}
