import { basename } from "node:path"
import { plainOptions } from "@/lib/core/imports/rules/doubts"
import type { Ask } from "@/lib/core/imports/rules/judge"
import { DATE_ORDER } from "@/lib/core/imports/rules/kinds/day"
import { readList } from "@/lib/core/imports/rules/read-list"
import { sheetContext } from "@/lib/core/meetings/rules/import/by-values"
import type { ScheduleRow } from "@/lib/core/meetings/rules/import/fields"
import { sheetsOfRows } from "@/lib/core/meetings/rules/import/judge"
import { SCHEDULE } from "@/lib/core/meetings/rules/import/list"
import type { ScheduleContext } from "@/lib/core/meetings/rules/import/read-row"
import { readSchedule as readSheets } from "@/lib/core/meetings/rules/import/read-schedule"
import type { ScheduleProblem, ScheduleProblemCode, ScheduleRead } from "@/lib/core/meetings/rules/import/schema"
import { roomNames, type ScheduleSheets, scheduleSheets } from "@/lib/core/meetings/rules/import/sheets"
import type { ScopeRoster } from "@/lib/core/meetings/rules/scope"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { KindNames } from "@/lib/core/meetings/schema/kinds"
import type { Participant } from "@/lib/core/people/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { Table } from "@/lib/kernel/sheets/sheet"
import { textOf } from "@/lib/kernel/sheets/sheet"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { InputError } from "../input-error"
import { type Asides, type LeftOut, noAsides } from "./asides"
import { doubtsOf, listIn, type Reading } from "./list"

type Known = {
  participants: readonly Participant[]
  rooms: readonly RoomDto[] | null
  /** Those of the rooms that come from a list of rooms. The schedule's own say nothing about its shape. */
  listedRooms?: readonly RoomDto[]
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
  "after_midnight",
  "change_in_words",
]

/** `tables`: the file's sheets, if they have been read already. */
type ScheduleReading = Pick<Reading, "answers" | "locale" | "tables">

/** A command shows no preview, so only the limits of the file hold. */
const ANY_LENGTH = { ...SCHEDULE, most: Number.POSITIVE_INFINITY }

function rosterOf(participants: readonly Participant[]): ScopeRoster {
  const names = [...new Set(participants.map((person) => person.groupName))].filter((name) => name !== "")
  return { groups: names.map((name) => ({ name, shortName: "" })), participants }
}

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

const ORDER_OR_SKIP = { ...DATE_ORDER, options: [...DATE_ORDER.options, ...plainOptions("skip")], assumed: "skip" }

/** Without an answer, rows with a day such as 3/5/2026 are left out. If no meeting would remain, the question must be answered. */
function readAskingOrder(sheets: ScheduleSheets["sheets"], context: ScheduleContext, ask: Ask): ScheduleRead {
  return readSheets(sheets, {
    ...context,
    askOrder() {
      const hasOthers = readSheets(sheets, context).entries.some(({ from }) => from !== null)
      const answer = ask(hasOthers ? ORDER_OR_SKIP : DATE_ORDER)
      return answer === "dateFirst" ? "date" : answer === "monthFirst" ? "month" : null
    },
  })
}

/**
 * The meetings of a schedule file. Ids are its codes (or #1, #2 …). Rows that cannot be read are left out and named; throws
 * InputError when that is every row. Without `rooms`, places are ignored.
 */
export async function readSchedule(
  file: string,
  { participants, rooms, listedRooms, zone, kindNames, year, minutes }: Known,
  reading: ScheduleReading,
): Promise<ScheduleFile> {
  const roster = rosterOf(participants)
  const known = { ...contextOf(file, zone, year), minutes, rooms, roster, kindNames }
  const context = sheetContext(listedRooms ?? rooms, roster)
  const judge = (rows: readonly ScheduleRow[], ask: Ask) => {
    const { sheets: found } = sheetsOfRows(rows, context.when, known)
    for (const row of rows) row.settle(row.status ?? "unchanged")
    const writes = readAskingOrder(found, known, ask)
    return { writes, notes: writes.notes }
  }
  const asides = noAsides()
  const hasInstants = reading.tables?.some(({ rows }) =>
    rows
      .slice(0, 10)
      .flat()
      .some((cell) => /^\d{4}-\d\d-\d\d[ T]\d\d:/.test(textOf(cell))),
  )
  const nothing = new InputError("nothing", { file, what: "schedule" })
  const wrongFile = hasInstants ? undefined : nothing
  const { writes: read, preview } = await listIn(
    file,
    { list: ANY_LENGTH, context, judge },
    { ...reading, asides, leavesOut: true, wrongFile },
  )
  const sheets = preview.sheets.filter((sheet) => sheet.read)
  const errors = read.problems.filter(({ severity }) => severity === "error")
  const sheetOf = ({ sheet }: ScheduleProblem): string => sheets.find(({ index }) => index === sheet)?.name ?? ""
  const [first] = errors
  if (read.entries.length === 0 && first) {
    const { namespace, key, values } = leftOutOf(first)
    const { row, cell } = first
    const where = { file, sheet: sheetOf(first) }
    const reason = { namespace, key, values: { ...values } }
    throw cell ? new InputError("cell", { ...where, cell }, reason) : new InputError("row", { ...where, row }, reason)
  }
  if (read.entries.length === 0) throw nothing
  const untimed = read.entries.filter(({ row, from }) => row > 0 && from === null)
  if (untimed.length === read.entries.filter(({ row }) => row > 0).length) throw new InputError("no_times", { file })
  const ids = new Map(read.entries.map((entry, index) => [entry.code, entry.code || `#${index + 1}`]))
  const lines = new Map<string, number>()
  const meetings = read.entries.map((entry, position): MeetingPlan => {
    const { sheet: _, row, block: __, part: ____, cell: ___, parentCode, ...rest } = entry
    const id = entry.code || `#${position + 1}`
    const parentId = parentCode === "" ? null : (ids.get(parentCode) ?? null)
    if (row > 0) lines.set(id, row)
    return { id, eventId: "", parentId, position, cancelled: false, revision: 0, ...rest }
  })
  const several = sheets.length > 1
  return {
    meetings,
    lines,
    notes: [...asides.notes, ...read.problems.filter(({ code }) => SAID.includes(code)).map(leftOutOf)],
    left: errors.map((problem) => ({ ...leftOutOf(problem), ...(several ? { where: `${sheetOf(problem)} ` } : {}) })),
  }
}

/** The room names in the tables of a schedule, as written and in order. */
export function roomsNamed(
  tables: readonly Table[],
  answers: readonly string[],
  rooms: readonly RoomDto[],
  participants: readonly Participant[],
): string[] {
  const context = sheetContext(rooms, rosterOf(participants))
  const read = readList(ANY_LENGTH, { name: "", tables }, context, doubtsOf(answers))
  return read.ok ? roomNames(scheduleSheets(read.value.records, context.when).sheets, context.isRoom) : []
}

/** Runs a reader of a file that is no table, and treats its questions as those about a table. */
export async function withQuestions<Read>(file: string, reading: Reading, read: (ask: Ask) => Read): Promise<Read> {
  const judge = (_: readonly ScheduleRow[], ask: Ask) => ({ writes: read(ask), notes: [] })
  const context = sheetContext(null, rosterOf([]))
  return (await listIn(file, { list: SCHEDULE, context, judge }, { ...reading, tables: [] })).writes
}
