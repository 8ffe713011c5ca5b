import { traitsOf } from "@/lib/core/events/rules/assembly"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { Interval } from "@/lib/kernel/interval"
import { enumerated } from "@/lib/kernel/listed"
import { type Cell, isBlank, isFormula, saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import type { WhenReader } from "@/lib/kernel/sheets/time-cells"
import { LONGEST_AGENDA_ITEM, LONGEST_DESCRIPTION, LONGEST_TRACK, MOST_AGENDA_ITEMS } from "../../schema"
import { type KindNames, kindFromWords, kindOfTitle } from "../../schema/kinds"
import { roomsIn } from "../places"
import type { ScopeRoster } from "../scope"
import { agendaIn, reportersIn } from "./agenda"
import { changeIn } from "./changed"
import type { DaySense, GivenDays } from "./day-sense"
import { delegationsOfRow, titleOfDelegation } from "./each-delegation"
import type { ScheduleField } from "./fields"
import { findRoom } from "./find-room"
import { takeJoiningCells } from "./row-joining"
import type { MeetingRecord } from "./row-parts"
import { listedNames, readPeople, tellPeople } from "./row-people"
import type { Tell, TimeContext } from "./row-reader"
import { type Above, readRowTime } from "./row-time"
import type { Place, ScheduleEntry, ScheduleProblem, SheetRecord } from "./schema"
import { timeBeside } from "./time-first"

/** Where a user can be asked, what a row leaves open is no error. A row whose question is open waits, whatever is returned for it. */
export type Asks = {
  /** How long a meeting without an end lasts. Null: it is left out. */
  minutes(place: Place): number | null
  /** The id of the room that an unknown name means, or null for none. */
  room(place: Place, name: string, nearest: readonly string[]): string | null
  /** The id of the chair or speaker whom a shared name means, if it is one of these. */
  person(place: Place, title: string, namesakes: ScopeRoster["participants"]): string | undefined
  /** Which of two equal times is meant on the night when the clocks go back. */
  repeated(place: Place, day: string, time: string): "A" | "B"
}

export type ScheduleContext = TimeContext &
  GivenDays & {
    /** Null: rooms are not checked. */
    rooms: readonly RoomDto[] | null
    roster: ScopeRoster
    /** Codes of meetings already in the plan. They may be parents without a row in this file. */
    knownCodes: readonly string[]
    kindNames: KindNames
    /** A row without a kind gets the one that its title says. */
    kindByTitle?: boolean
    /** The name of the file, which may tell the year. */
    fileName?: string
    asks?: Asks
    /** Whether 3/5/2026 begins with the month, where nothing else tells. Null: such rows are errors. */
    askOrder?: () => DaySense["first"]
  }

/** An entry whose parent is not looked up yet. */
export type Draft = ScheduleEntry & { parentText: string }

const MAX_TEXT: Partial<Record<ScheduleField, number>> = {
  title: 200,
  code: 40,
  parent: 200,
  kind: 40,
  layout: 40,
  scope: 500,
  chair: 200,
  speaker: 2000,
  track: LONGEST_TRACK,
  agenda: 2000,
  note: 2000,
  dress: 200,
}

/** A place that is not decided yet is no room. */
const UNDECIDED = /^(?:待定|未定|另定|待通知|另行通知|tbd|tba|tbc)$/i

/**
 * The rooms of a row by their ids; null when one of them is not known, which is told. An online meeting has none. A cell may
 * name several rooms.
 */
function roomsOf(
  venue: string,
  place: string,
  rooms: readonly RoomDto[],
  tell: Tell,
  ask?: (name: string, nearest: readonly string[]) => string | null,
): string[] | null {
  if (place === "") return []
  const titled = (room: string): string => roomTitle({ venueName: venue, name: room })
  const whole = findRoom(titled(place), rooms)
  if (whole.roomId !== null) return [whole.roomId]
  const parts = roomsIn(place, (part) => findRoom(titled(part), rooms).roomId !== null)
  const found = parts.map((part) => findRoom(titled(part), rooms).roomId)
  if (found.every((id) => id !== null)) return [...new Set(found)]
  if (ask) {
    const ids = parts.map(titled).map((name) => {
      const room = findRoom(name, rooms)
      return room.roomId === null ? ask(name, room.nearest) : room.roomId
    })
    return [...new Set(ids.filter((id) => id !== null))]
  }
  tell("room_unknown", "room", { room: titled(place), nearest: { list: whole.nearest } })
  return null
}

/** "9:00-10:00 党组会" in a list without a column of times: the time is taken out of the title. */
function timeOutOfTitle(cells: SheetRecord["cells"], read: WhenReader): SheetRecord["cells"] {
  if (!["time", "from", "period"].every((field) => isBlank(cells[field]))) return cells
  const found = timeBeside(textOf(cells.title), read)
  return found ? { ...cells, time: found.time, title: found.rest } : cells
}

/** A description keeps its lines. One that is too long does not cost the session its place in the programme. */
function descriptionIn(cell: Cell | undefined, tell: Tell): string {
  if (isFormula(cell)) tell("formula_unread", "description", { value: cell.text.slice(0, 60) })
  const text = textOf(cell).replace(/\r\n?/g, "\n").trim()
  if (text.length > LONGEST_DESCRIPTION)
    tell("text_shortened", "description", { limit: LONGEST_DESCRIPTION }, "warning")
  return saysNone(text) ? "" : text.slice(0, LONGEST_DESCRIPTION)
}

/** One row may be several meetings: on several days, at several times, for each delegation. */
const numbered = (code: string, n: number): string => (code === "" || n === 0 ? code : `${code}-${n + 1}`)

/** Where a record stands in its file. */
export const placeOf = ({ row, block, part, cell }: Omit<Place, "sheet">, sheet: number): Place => ({
  sheet,
  row,
  ...(block ? { block } : {}),
  ...(part ? { part } : {}),
  ...(cell ? { cell } : {}),
})

/** `times`: what was read, also when something else of the row is wrong. */
export type RowRead = { drafts: Draft[]; above: Above; times: readonly Interval[] }

/** Reads the meetings of one row. Every invalid cell is told; a row with an error has no meetings. */
export function readScheduleRow(
  written: MeetingRecord,
  sheet: number,
  context: ScheduleContext,
  sense: DaySense,
  above: Above,
  read: WhenReader,
  problems: ScheduleProblem[],
): RowRead {
  let bad = false
  let isDeclined = false
  const { cells, joining } = takeJoiningCells(timeOutOfTitle(written.cells, read))
  const record = { ...written, cells }
  const place = placeOf(record, sheet)
  const tell: Tell = (code, field, data = {}, severity = "error") => {
    problems.push({ field, severity, code, data, ...place })
    if (severity === "error") bad = true
    if (code === "end_declined") isDeclined = true
  }
  const text = (field: ScheduleField): string => {
    const cell = record.cells[field]
    if (isFormula(cell)) tell("formula_unread", field, { value: cell.text.slice(0, 60) })
    const value = isFormula(cell) ? "" : textOf(cell).replace(/\s+/g, " ").trim()
    if (field !== "title" && field !== "code" && saysNone(value)) return ""
    const limit = MAX_TEXT[field] ?? 200
    if (value.length <= limit) return value
    tell("text_too_long", field, { limit })
    return value.slice(0, limit)
  }
  if (record.uneven) tell("lines_differ", record.uneven)
  const title = text("title")
  if (title === "" && !isFormula(record.cells.title)) tell("title_missing", "title")
  const { asks, zone, startsOn, endsOn } = context
  const timing = asks
    ? {
        zone,
        startsOn,
        endsOn,
        askMinutes: () => asks.minutes(place),
        askRepeated: (day: string, time: string) => asks.repeated(place, day, time),
      }
    : context
  const time = readRowTime(record.cells, timing, sense, above, read, tell)
  if (isDeclined) return { drafts: [], above: time.above, times: [] }
  const [venue, roomText] = isBlank(record.cells.room) ? ["", ""] : [text("venue"), text("room")]
  const scopeText = text("scope")
  const chairText = text("chair")
  const agenda = text("agenda") === "" ? [] : agendaIn(textOf(record.cells.agenda))
  const speaker = text("speaker") || enumerated(reportersIn(agenda, (name) => listedNames(context.roster).has(name)))
  const people = { scope: scopeText, chair: chairText, speaker, moderator: text("moderator") }
  const choose = asks && ((namesakes: ScopeRoster["participants"]) => asks.person(place, title, namesakes))
  const scopes = readPeople(people, context.roster, choose)
  const where = UNDECIDED.test(roomText) ? "" : roomText
  const known = context.rooms
  const isRoom = known !== null && where !== "" && findRoom(where, known).roomId !== null
  const delegations = isRoom ? [] : delegationsOfRow(title, where, scopes.items, context.roster, tell)
  const rooms =
    known === null || delegations.length > 0
      ? []
      : roomsOf(venue, where, known, tell, asks && ((...room) => asks.room(place, ...room)))
  const ofDelegations = delegations.map((name) => {
    // No room is nearer to such a name than another, so all are offered.
    const ask = asks && ((room: string) => asks.room(place, room, (known ?? []).map(roomTitle)))
    const own = known === null || where === "" ? [] : roomsOf(venue, `${name}会议室`, known, tell, ask)
    const { items } = readPeople({ ...people, scope: name }, context.roster, choose)
    return { title: titleOfDelegation(title, name), roomId: own?.[0] ?? null, scopeText: name, scopes: items }
  })
  tellPeople(scopes, tell)
  if (agenda.length > MOST_AGENDA_ITEMS || agenda.some((item) => item.title.length > LONGEST_AGENDA_ITEM))
    tell("text_too_long", "agenda", { limit: LONGEST_AGENDA_ITEM })
  const code = numbered(text("code"), record.part ?? 0)
  const titleKind = context.kindByTitle ? kindOfTitle(title, traitsOf(context.roster.assembly)) : "OTHER"
  const draft: Draft = {
    code,
    parentCode: "",
    parentText: text("parent"),
    title,
    kind: kindFromWords(text("kind") || (delegations.length > 0 ? "DELEGATION" : titleKind), context.kindNames),
    from: null,
    to: null,
    roomId: rooms?.[0] ?? null,
    otherRoomIds: rooms?.slice(1) ?? [],
    track: text("track").normalize("NFC"),
    description: descriptionIn(record.cells.description, tell),
    layout: text("layout"),
    scopeText,
    chairText,
    agenda,
    note: text("note"),
    dress: text("dress"),
    joining,
    scopes: scopes.items,
    // Last: fields that follow a spread are added one by one, which takes a tenth of a large file's time.
    ...place,
  }
  const change = changeIn(title, draft.note || draft.description)
  if (change) tell("change_in_words", change.field, { value: change.value }, "warning")
  if (bad || time.bad) return { drafts: [], above: time.above, times: time.times }
  const times: readonly (Interval | null)[] = time.times.length > 0 ? time.times : [null]
  const drafts = times.flatMap((slot) => {
    const timed = { ...draft, from: slot?.from ?? null, to: slot?.to ?? null }
    return ofDelegations.length > 0 ? ofDelegations.map((own) => ({ ...timed, ...own })) : timed
  })
  return {
    drafts: drafts.map((part, n) => ({ ...part, code: numbered(code, n) })),
    above: time.above,
    times: time.times,
  }
}
