import { basename } from "node:path"
import type { ScheduleContext } from "@/lib/core/meetings/rules/import/read-row"
import { includedSheets, readScheduleTables, scheduleSheets } from "@/lib/core/meetings/rules/import/read-tables"
import type { ScheduleProblem, ScheduleProblemCode } from "@/lib/core/meetings/rules/import/schema"
import { roomsIn } from "@/lib/core/meetings/rules/places"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { KindNames } from "@/lib/core/meetings/schema/kinds"
import type { Participant } from "@/lib/core/people/schema"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"
import { type Table, textOf } from "@/lib/kernel/sheets/sheet"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { InputError } from "../input-error"
import { type Asides, type LeftOut, noteOf } from "./asides"
import { tablesOf } from "./tables"

type Known = {
  participants: readonly Participant[]
  rooms: readonly RoomDto[] | null
  zone: Zone
  kindNames: KindNames
  /** For days without a year; null: the file or the calendar tells it. */
  year?: number | null
  /** How long meetings without an end last; null: they are left out. */
  minutes?: number | null
}

/** `lines`: the rows of the meetings by id. */
export type ScheduleFile = Asides & { meetings: MeetingPlan[]; lines: ReadonlyMap<string, number> }

/** Rows that were read otherwise than in form, or are no meetings. People are a matter of the roster. */
const SAID: readonly ScheduleProblemCode[] = [
  ...(["weekday_disagrees", "day_by_weekday", "half_disagrees", "afternoon_assumed", "night_time"] as const),
  ...(["all_day", "remark_unread", "time_absent", "time_from_above", "cancelled_line", "remark_line"] as const),
  "scope_away",
  "change_in_words",
]

/** Columns that may hold rooms or people. */
const MATTERS = /会场|会议室|地点|场地|人员|参加|出席|列席|与会|领导|room|place|location|attendee|participant/i

const leftOutOf = ({ code, data = {}, row, cell }: ScheduleProblem): LeftOut => ({
  namespace: "import",
  key: `problems.${code}`,
  values: data,
  line: row,
  ...(cell ? { cell } : {}),
})

const contextOf = (file: string, zone: Zone, year: number | null = null): Omit<ScheduleContext, "rooms"> => ({
  zone,
  startsOn: null,
  endsOn: null,
  year,
  today: dayOf(clock.now(), zone),
  fileName: basename(file),
  roster: { groups: [], participants: [] },
  knownCodes: [],
  kindNames: {},
})

/**
 * The meetings of a schedule file. Ids are its codes (or #1, #2 …). Rows that cannot be read are left out and named; throws
 * InputError when that is every row. Without `rooms`, places are ignored.
 */
export async function readSchedule(
  file: string,
  { participants, rooms, zone, kindNames, year, minutes }: Known,
  opened?: readonly Table[],
): Promise<ScheduleFile> {
  const tables = opened ?? (await tablesOf(file))
  const names = [...new Set(participants.map((person) => person.groupName))].filter((name) => name !== "")
  const roster = { groups: names.map((name) => ({ name, shortName: "" })), participants }
  const sheets = scheduleSheets(tables, null)
  const read = readScheduleTables(tables, sheets, { ...contextOf(file, zone, year), minutes, rooms, roster, kindNames })
  const errors = read.problems.filter(({ severity }) => severity === "error")
  const sheetOf = ({ sheet }: ScheduleProblem): string => sheets[sheet]?.name ?? ""
  const [first] = errors
  if (read.entries.length === 0 && first) {
    const { namespace, key, values } = leftOutOf(first)
    const { row, cell } = first
    const where = { file, sheet: sheetOf(first) }
    const reason = { namespace, key, values: { ...values } }
    throw cell ? new InputError("cell", { ...where, cell }, reason) : new InputError("row", { ...where, row }, reason)
  }
  if (read.entries.length === 0) throw new InputError("nothing", { file, what: "schedule" })
  const untimed = read.entries.filter(({ row, from }) => row > 0 && from === null)
  if (untimed.length === read.entries.filter(({ row }) => row > 0).length) throw new InputError("no_times", { file })
  const ids = new Map(read.entries.map((entry, index) => [entry.code, entry.code || `#${index + 1}`]))
  const lines = new Map<string, number>()
  const meetings = read.entries.map((entry, position): MeetingPlan => {
    const { sheet: _, row, block: __, part: ____, cell: ___, parentCode, ...rest } = entry
    const id = entry.code || `#${position + 1}`
    const parentId = parentCode === "" ? null : (ids.get(parentCode) ?? null)
    if (row > 0) lines.set(id, row)
    return { id, eventId: "", parentId, position, cancelled: false, revision: 0, agenda: [], ...rest }
  })
  const unread = sheets.flatMap(({ include, unmapped }) => (include ? unmapped : [])).map(({ header }) => header)
  const needed = unread.filter((header) => MATTERS.test(header))
  if (needed.length > 0) read.notes.push({ code: "columns_unread", data: { columns: { list: needed } } })
  const several = sheets.filter(({ include }) => include).length > 1
  return {
    meetings,
    lines,
    notes: [...read.notes.map(noteOf), ...read.problems.filter(({ code }) => SAID.includes(code)).map(leftOutOf)],
    left: errors.map((problem) => ({ ...leftOutOf(problem), ...(several ? { where: `${sheetOf(problem)} ` } : {}) })),
  }
}

/** The room names in the tables of a schedule, as written and in order. */
export function roomsNamed(tables: readonly Table[]): string[] {
  const { included } = includedSheets(tables, scheduleSheets(tables, null), { rooms: null })
  const places = new Map<string, { venueName: string; place: string }>()
  for (const { cells, alone } of included.flatMap(({ records }) => records)) {
    const venueName = textOf(cells.venue).trim()
    const place = textOf(cells.room).trim()
    if (alone === undefined) places.set(`${venueName}\n${place}`, { venueName, place })
  }
  const names = [...places.values()].flatMap(({ venueName, place }) =>
    roomsIn(place).map((name) => roomTitle({ venueName, name })),
  )
  return [...new Set(names)]
}
