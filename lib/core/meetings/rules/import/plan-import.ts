import { updateKept } from "@/lib/core/imports/rules/kept"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import type { Change } from "@/lib/core/imports/schema/preview"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { RoomDto } from "@/lib/core/venues/schema"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { MeetingPlan, ScopeItem } from "../../schema"
import { usualWord } from "../../schema/kinds"
import { joiningChanges, takeInvitation } from "../exchange/invitation"
import { roomIdsOf } from "../rooms"
import { sameItem } from "../scope-words"
import { timeWords } from "../summary"
import { agendaText, reportersIn, withKnownItems } from "./agenda"
import { itemsIn, linkAsBefore, type NameOf, namesText, PEOPLE_PARTS, peoplePartOf } from "./billed"
import { type ImportedMeeting, partsByHand, saidOf, type Told, withParts } from "./by-hand"
import { closedRows } from "./closed-rows"
import { perhapsMoved } from "./moved"
import type { FieldChange, Place, ScheduleEntry, ScheduleProblem, ScheduleRead } from "./schema"

const COMPARED = [
  "title",
  "kind",
  "track",
  "time",
  "room",
  "layout",
  "scope",
  "people",
  "chair",
  "speaker",
  "moderator",
  "agenda",
  "description",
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
  /** The columns that it keeps from now on, and how these change. */
  keeps: { kept: KeptColumns; changes: readonly Change[] }
  /** What the file says, to be compared at the next import. */
  said: ImportedMeeting
}
/** What earlier files said, by meeting id. `takes`: whether the file replaces a value that was entered by hand since. */
type Before = {
  readonly imported: ReadonlyMap<string, ImportedMeeting>
  takes(entry: ScheduleEntry, change: FieldChange): boolean
  keptAt(place: Place): KeptColumns
  /** The headings of a row's columns that are not kept. */
  readAt?(place: Place): readonly string[]
  nameOf?: NameOf
  isMoved?(entry: ScheduleEntry): boolean
}
const NOTHING: Before = { imported: new Map(), takes: () => false, keptAt: () => [] }
export type ScheduleImport = {
  items: ImportItem[]
  /** Those of the file, and the rows that would change a closed meeting. */
  problems: ScheduleProblem[]
  /** Titles of existing meetings that are missing in the file. They stay as they are. */
  notInFile: string[]
}

const dayKey = (title: string, from: number | null, zone: Zone): string =>
  `${title}|${from === null ? "" : `${dayOf(fromMinutes(from), zone)} ${from}`}`

/** The words of an agenda, without spaces and punctuation. */
const bare = (agenda: MeetingPlan["agenda"]): string => agendaText(agenda).replace(/[\s；。，]/gu, "")

/** The `stored` speakers, with those whom a new agenda names in place of those whom the `former` one named. */
function withNewReporters(
  stored: ScopeItem[],
  read: ScopeItem[],
  former: MeetingPlan["agenda"],
  nameOf: NameOf,
): ScopeItem[] {
  const isReporter = (item: ScopeItem): boolean =>
    reportersIn(former, () => true).includes(namesText([item], nameOf)) || read.some((other) => sameItem(item, other))
  return [...stored.filter((item) => !isReporter(item)), ...read]
}

/**
 * Completes an entry from the plan. An import changes only the columns it has; people added by hand stay as long as the
 * related text does.
 */
function completed(
  entry: ScheduleEntry,
  found: MeetingPlan,
  parentCode: string,
  columns: ReadonlySet<string> | undefined,
  nameOf: NameOf,
): ScheduleEntry {
  if (!columns || entry.row === 0) return entry
  const has = (...fields: string[]): boolean => fields.some((field) => columns.has(field))
  const whole: ScheduleEntry = {
    ...entry,
    code: has("code") ? entry.code : found.code,
    parentCode: has("code", "parent") ? entry.parentCode : parentCode,
    kind: has("kind") ? entry.kind : found.kind,
    track: has("track") ? entry.track : (found.track ?? ""),
    description: has("description") ? entry.description : (found.description ?? ""),
    otherRoomIds: has("room") ? entry.otherRoomIds : (found.otherRoomIds ?? []),
    ...(has("from", "time") || entry.from !== null ? {} : { from: found.from, to: found.to }),
    roomId: has("room") ? entry.roomId : found.roomId,
    layout: has("layout") ? entry.layout : found.layout,
    scopeText: has("scope") ? entry.scopeText : found.scopeText,
    chairText: has("chair") ? entry.chairText : found.chairText,
    agenda: has("agenda") ? withKnownItems(entry.agenda, found.agenda) : found.agenda,
    note: has("note") ? entry.note : found.note,
    dress: has("dress") ? entry.dress : found.dress,
  }
  const linked = linkAsBefore(entry.scopes, found.scopes, nameOf)
  const isSameText = { scope: whole.scopeText === found.scopeText, chair: whole.chairText === found.chairText }
  const hasNewAgenda = bare(whole.agenda) !== bare(found.agenda)
  const scopes = PEOPLE_PARTS.flatMap((part): ScopeItem[] => {
    const stored = itemsIn(found.scopes, part)
    const read = itemsIn(linked, part)
    if (!has(part))
      return part === "speaker" && hasNewAgenda ? withNewReporters(stored, read, found.agenda, nameOf) : stored
    if (part === "speaker" || part === "moderator" || !isSameText[part]) return read
    const byHand = stored.filter((item) => item.kind === "PERSON")
    return [...read, ...byHand.filter((item) => !read.some((other) => sameItem(item, other)))]
  })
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
    .map((item) => [peoplePartOf(item), item.role, item.kind, item.ref, item.participationId ?? ""].join(":"))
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
  rooms: readonly Pick<RoomDto, "id" | "name" | "venueName">[],
  zone: Zone,
  { imported, takes, keptAt, readAt, isMoved, nameOf = (id) => id }: Before = NOTHING,
): ScheduleImport {
  const roomNames = new Map(rooms.map((room) => [room.id, roomTitle(room)]))
  const byCode = new Map(existing.filter((meeting) => meeting.code !== "").map((meeting) => [meeting.code, meeting]))
  const byDay = new Map(existing.map((meeting) => [dayKey(meeting.title, meeting.from, zone), meeting]))
  const asSaid = new Map(existing.map((meeting) => [saidKey(imported.get(meeting.id), zone), meeting]))
  const codeOf = new Map(existing.map((meeting) => [meeting.id, meeting.code]))
  const view = (meeting: Told, parent: string): View => ({
    title: meeting.title,
    kind: usualWord(meeting.kind),
    time: timeWords(meeting.from, meeting.to, zone),
    track: meeting.track ?? "",
    description: meeting.description ?? "",
    room: listed(
      roomIdsOf(meeting).map((id) => roomNames.get(id) ?? ""),
      officeLocale(),
    ),
    speaker: namesText(itemsIn(meeting.scopes, "speaker"), nameOf),
    moderator: namesText(itemsIn(meeting.scopes, "moderator"), nameOf),
    layout: meeting.layout,
    scope: meeting.scopeText,
    people: scopeKey(meeting.scopes),
    chair: meeting.chairText,
    agenda: agendaText(meeting.agenda),
    note: meeting.note,
    dress: meeting.dress,
    parent,
  })
  const used = new Set<string>()
  const sameAs = ({ code, title, from }: ScheduleEntry): MeetingPlan | undefined => {
    const key = dayKey(title, from, zone)
    return (code === "" ? undefined : byCode.get(code)) ?? byDay.get(key) ?? asSaid.get(key)
  }
  const moved = perhapsMoved(read.entries, existing, sameAs, zone)
  const matched = read.entries.map((incoming): ImportItem => {
    const earlier = moved.get(incoming)
    const found = earlier && isMoved?.(incoming) ? earlier : sameAs(incoming)
    const known = found && imported.get(found.id)
    const columns = read.columns.get(incoming.sheet)
    const stored = (found && !used.has(found.id) && found.keptColumns) || []
    const keeps = updateKept(stored, keptAt(incoming), readAt?.(incoming))
    const { joining, mark } = takeInvitation(incoming.joining, found, known, (change) => takes(incoming, change))
    const provenance = { keeps, said: { ...saidOf(incoming, columns, known ?? {}, nameOf), ...mark } }
    if (!found || used.has(found.id))
      return { entry: incoming, action: "create", meetingId: null, changes: [], ...provenance }
    used.add(found.id)
    // A parent without a row of its own keeps its values.
    if (incoming.row === 0)
      return { entry: incoming, action: "unchanged", meetingId: found.id, changes: [], ...provenance }
    const parentCode = found.parentId === null ? "" : (codeOf.get(found.parentId) ?? "")
    const whole = completed({ ...incoming, joining }, found, parentCode, columns, nameOf)
    const before = view(found, parentCode)
    const stays = (known ? partsByHand(whole, found, known, nameOf) : []).filter(
      (field) => !takes(incoming, { field, from: before[field], to: view(whole, whole.parentCode)[field] }),
    )
    const entry = withParts(whole, found, stays)
    const after = view(entry, entry.parentCode)
    // The same people in another order are no change.
    const isSame = (field: Compared): boolean =>
      before[field] === after[field] || (["speaker", "moderator"].includes(field) && before.people === after.people)
    const changes: FieldChange[] = COMPARED.filter((field) => !isSame(field)).map((field) => ({
      field,
      from: before[field],
      to: after[field],
    }))
    changes.push(...joiningChanges(found, joining))
    const action = changes.length + keeps.changes.length > 0 ? "update" : "unchanged"
    return { entry, action, meetingId: found.id, changes, ...provenance }
  })
  const refused = closedRows(matched, existing, zone)
  for (const { meetingId } of refused) used.add(meetingId)
  const rowKey = ({ sheet, row, block, part }: Place): string => [sheet, row, block, part].join()
  const refusedRows = new Set(refused.map(({ problem }) => rowKey(problem)))
  const items = matched.filter(({ entry }) => !refusedRows.has(rowKey(entry)))
  const problems = [...read.problems, ...refused.map(({ problem }) => problem)]
  const notInFile = existing
    .filter((meeting) => !used.has(meeting.id) && meeting.from !== null)
    .map((meeting) => meeting.title)
  return { items, problems, notInFile }
}
