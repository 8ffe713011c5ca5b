import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { type FieldChange, type HandChange, isTaken, rowKey } from "@/lib/kernel/sheets/import"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { MeetingPlan, ScopeItem } from "../../schema"
import { usualWord } from "../../schema/kinds"
import { sameItem } from "../scope-words"
import { timeWords } from "../summary"
import { type ImportedMeeting, partsByHand, type RowPart, saidOf, withParts } from "./by-hand"
import { closedRows } from "./closed-rows"
import type { ScheduleEntry, ScheduleProblem, ScheduleRead } from "./schema"

const COMPARED = [
  "title",
  "kind",
  "time",
  "room",
  "layout",
  "scope",
  "people",
  "chair",
  "note",
  "dress",
  "parent",
] as const
type Compared = (typeof COMPARED)[number]

type ImportItem = {
  entry: ScheduleEntry
  action: "create" | "update" | "unchanged"
  /** The existing meeting it updates, if any. */
  meetingId: string | null
  changes: readonly FieldChange[]
  /** What was entered by hand since the last import and differs from the file. */
  byHand: readonly HandChange[]
  /** What the file says, to be compared at the next import. */
  said: ImportedMeeting
}
/** What earlier files said, by meeting id, and the user's choices (isTaken). */
type Before = {
  readonly imported: ReadonlyMap<string, ImportedMeeting>
  readonly resolutions: Readonly<Record<string, string>>
}
const NOTHING: Before = { imported: new Map(), resolutions: {} }
export type ScheduleImport = {
  items: ImportItem[]
  /** Those of the file, and the rows that would change a closed meeting. */
  problems: ScheduleProblem[]
  counts: { create: number; update: number; unchanged: number; errors: number; warnings: number }
  /** Titles of existing meetings that are missing in the file. They stay as they are. */
  notInFile: string[]
}

const dayKey = (title: string, from: number | null, zone: Zone): string =>
  `${title}|${from === null ? "" : `${dayOf(fromMinutes(from), zone)} ${from}`}`

/**
 * Completes an entry from the plan. An import changes only the columns it has; people added by hand stay as long as the
 * related text does.
 */
function completed(
  entry: ScheduleEntry,
  found: MeetingPlan,
  parentCode: string,
  columns: ReadonlySet<string> | undefined,
): ScheduleEntry {
  if (!columns || entry.row === 0) return entry
  const has = (...fields: string[]): boolean => fields.some((field) => columns.has(field))
  const whole: ScheduleEntry = {
    ...entry,
    code: has("code") ? entry.code : found.code,
    parentCode: has("code", "parent") ? entry.parentCode : parentCode,
    kind: has("kind") ? entry.kind : found.kind,
    ...(has("from", "time") ? {} : { from: found.from, to: found.to }),
    roomId: has("room") ? entry.roomId : found.roomId,
    layout: has("layout") ? entry.layout : found.layout,
    scopeText: has("scope") ? entry.scopeText : found.scopeText,
    chairText: has("chair") ? entry.chairText : found.chairText,
    note: has("note") ? entry.note : found.note,
    dress: has("dress") ? entry.dress : found.dress,
  }
  const part = (chair: boolean, column: string, sameWords: boolean): ScopeItem[] => {
    const inColumn = (item: ScopeItem): boolean => (item.role === "CHAIR") === chair
    if (!has(column)) return found.scopes.filter(inColumn)
    const read = entry.scopes.filter(inColumn)
    const byHand = found.scopes.filter((item) => inColumn(item) && item.kind === "PERSON")
    return sameWords ? [...read, ...byHand.filter((item) => !read.some((other) => sameItem(item, other)))] : read
  }
  const scopes = [
    ...part(false, "scope", whole.scopeText === found.scopeText),
    ...part(true, "chair", whole.chairText === found.chairText),
  ]
  return { ...whole, scopes }
}

/** The key of a meeting as the last file had it, before somebody moved or renamed it. */
function saidKey(imported: ImportedMeeting | undefined, zone: Zone): string {
  const from = Number(imported?.time?.split("-")[0] || Number.NaN)
  return imported?.title === undefined || Number.isNaN(from) ? "" : dayKey(imported.title, from, zone)
}

type View = Record<Compared, string>

const scopeKey = (scopes: MeetingPlan["scopes"]): string =>
  scopes
    .map(({ role, kind, ref, participationId }) => [role, kind, ref, participationId ?? ""].join(":"))
    .sort()
    .join("|")

/**
 * Compares a schedule with the plan. Meetings are matched by code, else by title, day and start, as they are or as the last
 * file had them. All other fields may change and are listed as text. What was entered by hand since the last import stays
 * unless the file is chosen. Importing the same file twice changes nothing, and nothing is ever deleted.
 */
export function planImport(
  read: ScheduleRead,
  existing: readonly MeetingPlan[],
  rooms: readonly RoomDto[],
  zone: Zone,
  { imported, resolutions }: Before = NOTHING,
): ScheduleImport {
  const roomNames = new Map(rooms.map((room) => [room.id, roomTitle(room)]))
  const byCode = new Map(existing.filter((meeting) => meeting.code !== "").map((meeting) => [meeting.code, meeting]))
  const byDay = new Map(existing.map((meeting) => [dayKey(meeting.title, meeting.from, zone), meeting]))
  const asSaid = new Map(existing.map((meeting) => [saidKey(imported.get(meeting.id), zone), meeting]))
  const codeOf = new Map(existing.map((meeting) => [meeting.id, meeting.code]))
  const view = (meeting: Omit<ScheduleEntry, "sheet" | "row" | "code" | "parentCode">, parent: string): View => ({
    title: meeting.title,
    kind: usualWord(meeting.kind),
    time: timeWords(meeting.from, meeting.to, zone),
    room: meeting.roomId === null ? "" : (roomNames.get(meeting.roomId) ?? ""),
    layout: meeting.layout,
    scope: meeting.scopeText,
    people: scopeKey(meeting.scopes),
    chair: meeting.chairText,
    note: meeting.note,
    dress: meeting.dress,
    parent,
  })
  const used = new Set<string>()
  const matched = read.entries.map((incoming): ImportItem => {
    const key = dayKey(incoming.title, incoming.from, zone)
    const found = (incoming.code === "" ? undefined : byCode.get(incoming.code)) ?? byDay.get(key) ?? asSaid.get(key)
    const columns = read.columns.get(incoming.sheet)
    const provenance = { byHand: [], said: saidOf(incoming, columns, (found && imported.get(found.id)) ?? {}) }
    if (!found || used.has(found.id))
      return { entry: incoming, action: "create", meetingId: null, changes: [], ...provenance }
    used.add(found.id)
    // A parent without a row of its own keeps its values.
    if (incoming.row === 0)
      return { entry: incoming, action: "unchanged", meetingId: found.id, changes: [], ...provenance }
    const parentCode = found.parentId === null ? "" : (codeOf.get(found.parentId) ?? "")
    const whole = completed(incoming, found, parentCode, columns)
    const before = view(found, parentCode)
    const known = imported.get(found.id)
    const byHand = (known ? partsByHand(whole, found, known) : []).map((field): HandChange & { field: RowPart } => ({
      field,
      from: before[field],
      to: view(whole, whole.parentCode)[field],
      taken: isTaken(resolutions, incoming, field),
    }))
    const stays = byHand.flatMap(({ field, taken }) => (taken ? [] : field))
    const entry = withParts(whole, found, stays)
    const after = view(entry, entry.parentCode)
    const changes = COMPARED.filter((field) => before[field] !== after[field]).map((field) => ({
      field,
      from: before[field],
      to: after[field],
    }))
    const action = changes.length > 0 ? "update" : "unchanged"
    return { entry, action, meetingId: found.id, changes, ...provenance, byHand }
  })
  const refused = closedRows(matched, existing, zone)
  for (const { meetingId } of refused) used.add(meetingId)
  const refusedRows = new Set(refused.map(({ problem }) => rowKey(problem)))
  const items = matched.filter(({ entry }) => !refusedRows.has(rowKey(entry)))
  const problems = [...read.problems, ...refused.map(({ problem }) => problem)]
  const count = (action: ImportItem["action"]): number => items.filter((item) => item.action === action).length
  const notInFile = existing
    .filter((meeting) => !used.has(meeting.id) && meeting.from !== null)
    .map((meeting) => meeting.title)
  const errors = problems.filter((problem) => problem.severity === "error").length
  const counts = {
    create: count("create"),
    update: count("update"),
    unchanged: count("unchanged"),
    errors,
    warnings: problems.length - errors,
  }
  return { items, problems, counts, notInFile }
}
