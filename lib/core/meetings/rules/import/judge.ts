import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Ask, Judged } from "@/lib/core/imports/rules/judge"
import { DATE_ORDER, withLostZero } from "@/lib/core/imports/rules/kinds/day"
import { type Doubt, KEEP } from "@/lib/core/imports/schema/preview"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import { groupedBy } from "@/lib/kernel/grouped"
import { textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { leadingDatePart } from "@/lib/kernel/when/date-order"
import type { MeetingPlan } from "../../schema"
import { assumedAttendees, everybodyText, withAttendees } from "../attendees"
import { readRoomChoice, type UnknownRoom } from "../exchange/match-rooms"
import { NAMED_ROLES, namedFor } from "../named-roles"
import { roomIdsOf } from "../rooms"
import { askMinutes } from "./ask-minutes"
import { askNamesake } from "./ask-namesake"
import { askRoom, assumedRoomsNote, type House, withRoomsTogether } from "./ask-room"
import { namesById } from "./billed"
import type { ImportedMeeting } from "./by-hand"
import type { SheetContext } from "./by-values"
import type { ScheduleRow } from "./fields"
import { roomKey } from "./find-room"
import { planImport, type ScheduleImport } from "./plan-import"
import type { Asks, ScheduleContext } from "./read-row"
import { readSchedule } from "./read-schedule"
import { askRepeatedTime } from "./repeated-time"
import { keepUnreadJoining, showJoining } from "./row-joining"
import type { ScheduleProblem } from "./schema"
import { roomNames, type ScheduleSheets, scheduleSheets } from "./sheets"
import { timetableOf } from "./timetable"
import { changeOf, showTimes, takesChange, titlesNote } from "./verdicts"

/** The plan with which a file is compared. `imported`: what earlier files said, by meeting id. */
export type Situation = House & {
  readonly existing: readonly MeetingPlan[]
  readonly imported: ReadonlyMap<string, ImportedMeeting>
}

/** The id of a room that is still to be made is its key. */
export type ScheduleWrites = { readonly items: ScheduleImport["items"]; readonly newRooms: readonly UnknownRoom[] }

const MOVED: Doubt = {
  key: "moved",
  code: "moved",
  options: plainOptions("sameRecord", "otherRecord"),
  likely: "otherRecord",
  lasting: [],
}

/** A remark by which the row's own time or room may no longer hold. */
const SAYS_CHANGED = /改[在到为至期]|[调移][至到]|推迟|顺延|延期|提前[至到]/u

/** The sheets of these rows. A day such as 3.1 is first asked about, unless the days of the event leave one reading. */
export function sheetsOfRows(
  rows: readonly ScheduleRow[],
  when: WhenReader,
  { startsOn, endsOn }: Pick<ScheduleContext, "startsOn" | "endsOn">,
): ScheduleSheets {
  const isInEvent = (text: string): boolean => {
    const parts = text.split(".").map((part) => part.padStart(2, "0"))
    const day = (leadingDatePart() === "date" ? parts.reverse() : parts).join("-")
    return (
      startsOn !== null &&
      endsOn !== null &&
      [startsOn, endsOn].some((end) => startsOn <= end.slice(0, 5) + day && end.slice(0, 5) + day <= endsOn)
    )
  }
  for (const row of rows) {
    const { day: cell = null } = row.values
    const text = textOf(cell).trim()
    if (row.status !== undefined || !/^\d{1,2}\.\d$/.test(text)) continue
    const ask: Ask = (doubt) =>
      isInEvent(text) === isInEvent(`${text}0`)
        ? row.ask("day", doubt, text)
        : isInEvent(text)
          ? "withoutZero"
          : "withZero"
    row.values.day = withLostZero(text, { cell, field: "day", ask }) ?? text
  }
  return scheduleSheets(rows, when)
}

function asksOf(
  { rowAt }: ScheduleSheets,
  house: House,
  newRooms: Map<string, UnknownRoom>,
  existing: readonly MeetingPlan[],
): Asks {
  return {
    person(place, title, namesakes) {
      const chairs = existing
        .filter((meeting) => meeting.title === title)
        .flatMap((meeting) => NAMED_ROLES.flatMap((role) => namedFor(meeting, role)))
      const [earlier, other] = namesakes.filter(({ id }) => chairs.includes(id))
      return earlier && !other ? earlier.id : askNamesake(rowAt(place), title, namesakes)
    },
    minutes: (place) => askMinutes(rowAt(place)),
    room(place, name, nearest) {
      const answer = askRoom((doubt) => rowAt(place)?.ask("room", doubt), { name, nearest }, house)
      const choice = readRoomChoice(answer, house.rooms)
      if (choice?.kind !== "new") return choice?.kind === "room" ? choice.roomId : null
      const key = `new:${choice.isAssumed ? roomKey(name) : name}`
      if (!newRooms.has(key)) newRooms.set(key, { key, name, nearest, count: 1, choice })
      return key
    },
    repeated(place, day, time) {
      const row = rowAt(place)
      const askRow: Ask = (doubt) => row?.ask(row.hasColumn("from") ? "from" : "time", doubt, textOf(row.values.title))
      return askRepeatedTime(askRow, `${place.sheet}:${place.row}`, day, time)
    },
  }
}

/** A remark and a cancelled meeting are left out, and the user may have them read. */
function noteProblem(row: ScheduleRow, { field, code, severity, data }: ScheduleProblem): void {
  if (code === "remark_line" || code === "cancelled_line")
    row.leaveOut(code, code === "remark_line" ? "note" : "warning", data)
  else if (code === "end_declined") {
    row.note(null, code, "note")
    row.settle("skipped")
  } else if (code !== "end_assumed" && !row.problems.some((other) => other.code === code && other.field === field))
    row.note(field, code, severity, data)
}

/** Says whose attendees were assumed, among the meetings that are written. */
function attendeeNotes(
  assumed: ReturnType<typeof assumedAttendees>,
  items: ScheduleImport["items"],
): ReturnType<typeof titlesNote> {
  const written = new Set(
    items.flatMap(({ action, entry }) => (action === "unchanged" ? [] : `${entry.title}|${entry.scopeText}`)),
  )
  const shown = [...assumed].filter(([{ title }, text]) => written.has(`${title}|${text ?? ""}`))
  return [
    ...titlesNote(
      "schedule_signed_up",
      shown.flatMap(([{ title }, text]) => (text && text !== everybodyText() ? `${title} ← ${text}` : [])),
    ),
    ...titlesNote(
      "schedule_for_everybody",
      shown.flatMap(([{ title }, text]) => (text === everybodyText() ? title : [])),
    ),
    ...titlesNote(
      "schedule_sign_up_unclear",
      shown.flatMap(([{ title }, text]) => (text === null ? title : [])),
    ),
  ]
}

/** Settles each row of a schedule against the plan. A row with several meetings is imported whole or not at all. */
export function judgeSchedule(
  rows: readonly ScheduleRow[],
  ask: Ask,
  context: ScheduleContext & Pick<SheetContext, "when" | "isRoom">,
  { existing, imported, ...house }: Situation,
): Judged<ScheduleWrites> {
  const found = sheetsOfRows(rows, context.when, context)
  const { rowAt } = found
  for (const row of rows) if (row.status === undefined) keepUnreadJoining(row)
  const newRooms = new Map<string, UnknownRoom>()
  const asked = withRoomsTogether(house, roomNames(found.sheets, context.isRoom), rows[0]?.source.doubts)
  const read = readSchedule(found.sheets, {
    ...context,
    asks: asksOf(found, asked, newRooms, existing),
    askOrder: () => (ask(DATE_ORDER) === "dateFirst" ? "date" : "month"),
  })
  const rooms = [...house.rooms, ...[...newRooms].map(([id, { name }]) => ({ id, name, venueName: "" }))]
  const titles = new Map(rooms.map((room) => [room.id, roomTitle(room)]))
  for (const [row, own] of groupedBy(read.rows, rowAt))
    if (row)
      showTimes(
        row,
        own.flatMap(({ times }) => times),
        context.zone,
      )
  const assumed = assumedAttendees(read.entries, existing, context.roster)
  const entries = read.entries.map((entry) => {
    const text = assumed.get(entry)
    return text ? withAttendees(entry, text, context.roster) : entry
  })
  const nameOf = namesById(context.roster.participants)
  const plan = planImport({ ...read, entries }, existing, rooms, context.zone, {
    imported,
    nameOf,
    takes: (entry, change) => [rowAt(entry) ?? []].flat().some((row) => takesChange(row, entry.title, change)),
    keptAt: (place) => rowAt(place)?.kept ?? [],
    readAt: (place) =>
      (rowAt(place)?.source.columns ?? []).flatMap(({ use, heading }) => (use === KEEP ? [] : heading)),
    isMoved: (entry) => rowAt(entry)?.ask("title", MOVED, entry.title) === "sameRecord",
  })
  const itemsOf = groupedBy(plan.items, ({ entry }) => rowAt(entry))
  const resolved = new Set(
    read.entries
      .filter(
        (entry) => assumed.get(entry) && entry.scopes.every(({ role, kind }) => role === "ATTEND" || kind !== "TEXT"),
      )
      .map(rowAt),
  )
  for (const problem of plan.problems) {
    const row = rowAt(problem)
    if (problem.code === "scope_unknown" && resolved.has(row)) continue
    // One meeting of a row may be cancelled or declined while the others are held.
    if (row && ["cancelled_line", "end_declined"].includes(problem.code) && itemsOf.has(row))
      row.note(null, problem.code, "warning", problem.data)
    else if (row) noteProblem(row, problem)
  }
  for (const row of rows.filter(({ status }) => status === undefined)) {
    const own = itemsOf.get(row) ?? []
    const action = (["create", "update", "unchanged"] as const).find((each) => own.some((item) => item.action === each))
    if (!action && !row.isStopped) row.note(null, "row_group", "note")
    if (!action && !row.isStopped) row.settle("skipped")
    if (!action) continue
    const remark = textOf(row.values.note)
    if (remark.length <= 40 && SAYS_CHANGED.test(remark)) row.note("note", "remark_changes", "warning", { remark })
    const named = own.flatMap(({ entry }) => roomIdsOf(entry)).flatMap((id) => titles.get(id) ?? [])
    if (named.length > 0) row.show("room", [...new Set(named)])
    row.show("title", [...new Set(own.map(({ entry }) => entry.title))])
    showJoining(
      row,
      own.map(({ entry }) => entry),
    )
    const changes = own.flatMap(({ action: done, changes: all, keeps }) =>
      done === "update" ? [...all.filter(({ field }) => field !== "people").map(changeOf), ...keeps.changes] : [],
    )
    row.settle(action, changes)
  }
  const items = plan.items.filter(({ entry }) => !rowAt(entry)?.isStopped)
  const used = new Set(items.flatMap(({ entry }) => roomIdsOf(entry)))
  const usedRooms = [...newRooms.values()].filter(({ key }) => used.has(key))
  const headings = items.filter(({ entry, action }) => entry.row === 0 && action === "create")
  return {
    writes: { items, newRooms: usedRooms },
    timetable: timetableOf(
      plan.items.map(({ entry }) => entry),
      titles,
      context.zone,
      nameOf,
    ),
    notes: [
      ...read.notes,
      ...attendeeNotes(assumed, items),
      ...assumedRoomsNote(usedRooms),
      ...titlesNote(
        "schedule_headings",
        headings.map(({ entry }) => `${entry.code} ${entry.title}`),
      ),
      ...titlesNote("schedule_not_in_file", plan.notInFile),
    ],
  }
}
