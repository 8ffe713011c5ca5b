import type { MeetingPlan } from "../../schema"
import { roomIdsOf } from "../rooms"
import { agendaText } from "./agenda"
import { itemsIn, type NameOf, namesKey, PEOPLE_PARTS } from "./billed"
import type { ScheduleEntry } from "./schema"

/** What a schedule says of a meeting, each part compared as a whole. */
const PARTS = [
  "title",
  "kind",
  "track",
  "time",
  "room",
  "layout",
  ...PEOPLE_PARTS,
  "agenda",
  "description",
  "note",
  "dress",
] as const
export type RowPart = (typeof PARTS)[number]

/** What the newest imported schedule said of a meeting, part by part as text. A part it did not have is missing. */
export type ImportedMeeting = Readonly<Partial<Record<RowPart | "joining" | "joiningInFile", string>>>

export type Told = Pick<
  MeetingPlan,
  | "title"
  | "kind"
  | "track"
  | "from"
  | "to"
  | "roomId"
  | "otherRoomIds"
  | "layout"
  | "scopes"
  | "scopeText"
  | "chairText"
  | "agenda"
  | "description"
  | "note"
  | "dress"
>

/** Stands between the rooms in the part `room`. */
const BETWEEN_ROOMS = "\t"

/** What a file said, with the ids of the rooms that were made for it in place of their keys. */
export function withMadeRooms(imported: ImportedMeeting, made: ReadonlyMap<string, string>): ImportedMeeting {
  const ids = imported.room?.split(BETWEEN_ROOMS).map((id) => made.get(id) ?? id)
  return ids ? { ...imported, room: ids.join(BETWEEN_ROOMS) } : imported
}

/** What a file said, as plain text that stays comparable, whatever rooms and kinds are called later. */
export const partsOf = (meeting: Told, nameOf: NameOf): Record<RowPart, string> => ({
  title: meeting.title,
  kind: meeting.kind,
  track: meeting.track ?? "",
  time: timeText(meeting.from, meeting.to),
  room: roomIdsOf(meeting).join(BETWEEN_ROOMS),
  layout: meeting.layout,
  scope: meeting.scopeText,
  chair: meeting.chairText,
  speaker: namesKey(itemsIn(meeting.scopes, "speaker"), nameOf),
  moderator: namesKey(itemsIn(meeting.scopes, "moderator"), nameOf),
  agenda: agendaText(meeting.agenda),
  description: meeting.description ?? "",
  note: meeting.note,
  dress: meeting.dress,
})
const timeText = (from: number | null, to: number | null): string =>
  from === null || to === null ? "" : `${from}-${to}`

/** What is kept of an entry: the parts for which its sheet has a column, beside what earlier files said of others. */
export function saidOf(
  entry: ScheduleEntry,
  columns: ReadonlySet<string> | undefined,
  before: ImportedMeeting,
  nameOf: NameOf,
): ImportedMeeting {
  if (entry.row === 0) return before
  const has = (part: RowPart): boolean =>
    !columns || columns.has(part) || part === "title" || (part === "time" && columns.has("from"))
  const given = Object.entries(partsOf(entry, nameOf)).filter(([part]) => has(part as RowPart))
  return { ...before, ...Object.fromEntries(given) }
}

/** The parts of a meeting entered by hand since the last import, in which the file differs. */
export function partsByHand(entry: Told, found: MeetingPlan, imported: ImportedMeeting, nameOf: NameOf): RowPart[] {
  const current = partsOf(found, nameOf)
  const file = partsOf(entry, nameOf)
  return PARTS.filter((part) => current[part] !== file[part] && current[part] !== (imported[part] ?? ""))
}

/** The entry with these parts as they stand in the plan. Whom a scope or chair names goes with its words. */
export function withParts(entry: ScheduleEntry, found: MeetingPlan, parts: readonly RowPart[]): ScheduleEntry {
  const stays = new Set(parts)
  const of = (part: RowPart): Told => (stays.has(part) ? found : entry)
  const { from, to } = of("time")
  return {
    ...entry,
    title: of("title").title,
    kind: of("kind").kind,
    track: of("track").track ?? "",
    from,
    to,
    roomId: of("room").roomId,
    otherRoomIds: of("room").otherRoomIds ?? [],
    layout: of("layout").layout,
    scopeText: of("scope").scopeText,
    chairText: of("chair").chairText,
    agenda: of("agenda").agenda,
    description: of("description").description ?? "",
    note: of("note").note,
    dress: of("dress").dress,
    scopes: PEOPLE_PARTS.flatMap((part) => itemsIn(of(part).scopes, part)),
  }
}
