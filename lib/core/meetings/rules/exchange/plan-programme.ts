import type { Participant } from "@/lib/core/people/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import type { JoinDetails } from "@/lib/kernel/joining/details"
import { enumerated } from "@/lib/kernel/listed"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import type { MeetingPlan, ScopeItem } from "../../schema"
import { type KindNames, kindFromWords, usualWord } from "../../schema/kinds"
import { itemsIn, namesText } from "../import/billed"
import { type ImportedMeeting, partsByHand, partsOf, type Told } from "../import/by-hand"
import type { FieldChange } from "../import/schema"
import { roomIdsOf } from "../rooms"
import { indexRoster, type RosterIndex } from "../roster-index"
import type { ScopeRoster } from "../scope"
import { timeWords } from "../summary"
import { splitBilledLines, withBilledPeople } from "./billed-lines"
import { joiningChanges, splitInvitation, takeInvitation } from "./invitation"
import { matchPeople, type NameIndex, nameIndex, namesInRoster, ROLES_OF, singleNames } from "./match-people"
import { type AskedRoom, matchedRoomId, matchedRoomTitle, matchRooms, type RoomMatch } from "./match-rooms"
import { ownFeed } from "./own-feed"
import { type Programme, type ProgrammeMeeting, roomNamesOf } from "./programme"
import { LIMITS, problemsOf } from "./programme-problems"
import { isOwnText } from "./write/own-text"

export type ProgrammeContext = {
  existing: readonly MeetingPlan[]
  rooms: readonly RoomDto[]
  participants: readonly Participant[]
  event: { startsOn: string; endsOn: string; zone: string }
  /** Choices by key (see match-rooms.ts). */
  choices: Readonly<Record<string, string>>
  kindNames: KindNames
  /** What earlier files said, by meeting id. */
  imported?: ReadonlyMap<string, ImportedMeeting>
  /** Whether the meeting of the file with this index replaces a value that was entered by hand since. */
  takes?: (index: number, change: FieldChange) => boolean
  /** Which of these namesakes chairs or speaks at the meeting with this index. */
  choosePerson?: (index: number, ids: readonly string[]) => string | undefined
}

/** The values a meeting will have. Minutes since the epoch. */
export type ProgrammeValues = {
  title: string
  kind: string
  from: number
  to: number
  room: RoomMatch
  otherRooms: readonly RoomMatch[]
  track: string
  description: string
  scopes: readonly ScopeItem[]
  scopeText: string
  chairText: string
  note: string
  /** Only if the file has an invitation to a video meeting, which then is not in the description. */
  joining?: JoinDetails
  cancelled: boolean
}

export type ProgrammeItem = {
  said: ProgrammeMeeting
  meetingId: string | null
  /** "skip": cancelled in the file and never imported. */
  action: "create" | "update" | "unchanged" | "skip" | "error"
  values: ProgrammeValues
  changes: readonly FieldChange[]
  /** What the file says, to be compared at the next import. */
  told: ImportedMeeting
  problems: readonly CellProblem[]
}

export type ProgrammePlan = {
  items: ProgrammeItem[]
  unknownRooms: AskedRoom[]
  counts: Record<ProgrammeItem["action"], number>
  /** Titles of meetings that were imported from such a file before and are missing now. They stay. */
  notInFile: string[]
}

type Input = ProgrammeContext & {
  programme: Programme
  names: NameIndex
  roster: RosterIndex
  named: ScopeRoster
  meant: ReadonlyMap<string, RoomMatch>
}

/** Text written by an import is replaced by the next import. Text written by the office stays. */
function wordsAfter(before: string, was: readonly string[], now: readonly string[]): string {
  if (before !== enumerated(was)) return before
  const words = enumerated(now)
  return words.length > LIMITS.words ? "" : words
}

/** A known meeting keeps its room until the user has decided what the file's room is. */
function roomOf(incoming: ProgrammeMeeting, found: MeetingPlan | undefined, meant: Input["meant"]): RoomMatch {
  const room = meant.get(incoming.room) ?? { kind: "none" }
  if (room.kind !== "undecided" || !found) return room
  return found.roomId === null ? { kind: "none" } : { kind: "room", roomId: found.roomId }
}

function otherRoomsOf({ otherRooms }: ProgrammeMeeting, found: MeetingPlan | undefined, input: Input): RoomMatch[] {
  const read = otherRooms?.map((name): RoomMatch => input.meant.get(name) ?? { kind: "none" })
  if (!read || (found && read.some(({ kind }) => kind === "undecided"))) return (found?.otherRoomIds ?? []).map(roomAt)
  return read.filter(({ kind }) => kind !== "none")
}

function valuesOf(incoming: ProgrammeMeeting, found: MeetingPlan | undefined, index: number, input: Input) {
  const { programme, names, roster, meant } = input
  const { format } = programme
  const people = matchPeople(incoming.people, format, found, names, roster, (ids) => input.choosePerson?.(index, ids))
  const words = (role: "ATTEND" | "CHAIR", before: string): string =>
    ROLES_OF[format].includes(role) && incoming.people !== null
      ? wordsAfter(before, singleNames(found?.scopes ?? [], [role], roster), singleNames(people.scopes, [role], roster))
      : before
  const kind = kindFromWords(incoming.kind.slice(0, LIMITS.kind), input.kindNames)
  const wasNoteImported = Boolean(found && input.imported?.get(found.id)?.note)
  // Our own exports repeat a session's rooms, people and note before its description.
  const own = found && { ...found, note: wasNoteImported ? "" : found.note }
  const isOwn = own !== undefined && isOwnText(incoming.description, own, input.rooms, namesInRoster(roster))
  const { description } = incoming
  const billed = format === "ics" ? splitBilledLines(description) : { speaker: "", moderator: "", description }
  const values: ProgrammeValues = {
    title: incoming.title.slice(0, LIMITS.title),
    kind: kind || found?.kind || "OTHER",
    // A calendar gives a kind of the office's own as a category, like a track.
    track: (incoming.track === found?.kind ? "" : incoming.track.slice(0, LIMITS.track)) || (found?.track ?? ""),
    description: isOwn ? (own.description ?? "") : billed.description.slice(0, LIMITS.description),
    otherRooms: otherRoomsOf(incoming, found, input),
    from: incoming.from,
    to: incoming.to,
    room: roomOf(incoming, found, meant),
    scopes:
      isOwn && incoming.people === null
        ? people.scopes
        : withBilledPeople(people.scopes, billed, found?.scopes ?? [], input.named, namesInRoster(roster)),
    scopeText: words("ATTEND", found?.scopeText ?? ""),
    chairText: words("CHAIR", found?.chairText ?? ""),
    note: incoming.note.slice(0, LIMITS.note) || (wasNoteImported ? "" : (found?.note ?? "")),
    // Conference programmes leave out cancelled events; only calendars mark them.
    cancelled: format.startsWith("frab") ? (found?.cancelled ?? false) : incoming.cancelled,
  }
  return { values, people }
}

const scopeWords = (scopes: readonly ScopeItem[], roster: RosterIndex): string =>
  enumerated(singleNames(scopes, ["CHAIR", "SPEAK", "ATTEND"], roster))

function changesOf(found: MeetingPlan, values: ProgrammeValues, input: Input): FieldChange[] {
  const { rooms, roster, event } = input
  const titles = (all: readonly RoomMatch[]): string =>
    enumerated(all.map((room) => matchedRoomTitle(room, rooms)).filter(Boolean))
  const speakers = ({ scopes }: Pick<MeetingPlan, "scopes">): string =>
    namesText(itemsIn(scopes, "speaker"), namesInRoster(roster))
  const scopeKey = (scopes: readonly ScopeItem[]): string =>
    scopes
      .map(({ role, kind, ref, participationId, optional }) =>
        [role, kind, ref, participationId, optional ?? false].join(":"),
      )
      .sort()
      .join("|")
  const pairs: [field: string, from: string, to: string][] = [
    ["title", found.title, values.title],
    ["kind", usualWord(found.kind), usualWord(values.kind)],
    ["time", timeWords(found.from, found.to, event.zone), timeWords(values.from, values.to, event.zone)],
    ["room", titles(roomIdsOf(found).map(roomAt)), titles([values.room, ...values.otherRooms])],
    ["track", found.track ?? "", values.track],
    ["description", found.description ?? "", values.description],
    ["note", found.note, values.note],
    ["cancelled", String(found.cancelled), String(values.cancelled)],
  ]
  const changes = pairs.filter(([, from, to]) => from !== to).map(([field, from, to]) => ({ field, from, to }))
  changes.push(...joiningChanges(found, values.joining))
  if (scopeKey(found.scopes) === scopeKey(values.scopes)) return changes
  if (speakers(found) !== speakers(values))
    return [...changes, { field: "speaker", from: speakers(found), to: speakers(values) }]
  changes.push({ field: "people", from: scopeWords(found.scopes, roster), to: scopeWords(values.scopes, roster) })
  return changes
}

const roomAt = (roomId: string | null): RoomMatch => (roomId === null ? { kind: "none" } : { kind: "room", roomId })

/** What the file says of a meeting, with what it cannot say as it stands in the plan. */
export const toldOf = (values: ProgrammeValues, found?: MeetingPlan): Told => ({
  ...values,
  layout: found?.layout ?? "",
  agenda: found?.agenda ?? [],
  dress: found?.dress ?? "",
  roomId: matchedRoomId(values.room),
  otherRoomIds: values.otherRooms.map(matchedRoomId).filter((id) => id !== null),
})

/** The values with what was entered by hand since the last import, but for what the file is chosen for. */
function keepByHand(values: ProgrammeValues, found: MeetingPlan, index: number, input: Input): ProgrammeValues {
  const imported = input.imported?.get(found.id)
  // A meeting no file has named yet went out from here: whoever changed the file meant it.
  if (imported?.title === undefined) return values
  const parts = partsByHand(toldOf(values, found), found, imported, namesInRoster(input.roster))
  const all = changesOf(found, values, input)
  const byHand = all.filter(({ field }) => parts.some((part) => part === field))
  const stays = new Set(byHand.filter((change) => !input.takes?.(index, change)).map(({ field }) => field))
  const { title, kind, from, to, roomId, otherRoomIds = [], track = "", description = "", note, scopes } = found
  return {
    ...values,
    ...(stays.has("title") ? { title } : {}),
    ...(stays.has("kind") ? { kind } : {}),
    ...(stays.has("time") && from !== null && to !== null ? { from, to } : {}),
    ...(stays.has("room") ? { room: roomAt(roomId), otherRooms: otherRoomIds.map(roomAt) } : {}),
    ...(stays.has("track") ? { track } : {}),
    ...(stays.has("description") ? { description } : {}),
    ...(stays.has("speaker") ? { scopes } : {}),
    ...(stays.has("note") ? { note } : {}),
  }
}

/**
 * Compares a programme with the plan. Meetings are matched by the file's id, or by ours in files we exported.
 * Everything the file contains may change, but for what was entered by hand since the last import; the rest stays, and
 * nothing is deleted. Importing the same file twice
 * changes nothing. An undecided room is an error.
 */
export function planProgramme(programme: Programme, context: ProgrammeContext): ProgrammePlan {
  const { existing, rooms, participants, choices } = context
  const meetings = ownFeed(programme, existing, rooms)
  const { meant, unknown } = matchRooms(meetings.flatMap(roomNamesOf), rooms, choices)
  const input: Input = {
    ...context,
    programme,
    names: nameIndex(participants),
    roster: indexRoster(participants),
    named: { groups: [], participants },
    meant,
  }
  const byExternal = new Map(existing.flatMap((meeting) => (meeting.externalId ? [[meeting.externalId, meeting]] : [])))
  const byId = new Map(existing.map((meeting) => [meeting.id, meeting]))
  const used = new Set<string>()
  const items = meetings.map((incoming, index): ProgrammeItem => {
    const match = byExternal.get(incoming.id) ?? byId.get(incoming.id)
    const found = match && !used.has(match.id) ? match : undefined
    if (found) used.add(found.id)
    const { joining: invitation, ...texts } = splitInvitation(incoming)
    const takes = (change: FieldChange): boolean => input.takes?.(index, change) ?? false
    const { joining, mark } = takeInvitation(invitation, found, found && input.imported?.get(found.id), takes)
    const { values: plain, people } = valuesOf({ ...incoming, ...texts }, found, index, input)
    const read = { ...plain, joining }
    const values = found ? keepByHand(read, found, index, input) : read
    // A programme has no agenda, so the one in the plan must not count as imported.
    const { agenda: _, ...parts } = partsOf(
      toldOf({ ...read, note: texts.note.slice(0, LIMITS.note) }, found),
      namesInRoster(input.roster),
    )
    const problems = problemsOf({ ...incoming, ...texts }, people, input.event)
    const changes = found ? changesOf(found, values, input) : []
    const undecided = [values.room, ...values.otherRooms].some(({ kind }) => kind === "undecided")
    const action = undecided
      ? "error"
      : found
        ? changes.length > 0
          ? "update"
          : "unchanged"
        : values.cancelled
          ? "skip"
          : "create"
    return {
      said: incoming,
      meetingId: found?.id ?? null,
      action,
      values,
      changes,
      told: { ...parts, ...mark },
      problems,
    }
  })
  const counts = { create: 0, update: 0, unchanged: 0, skip: 0, error: 0 }
  for (const { action } of items) counts[action] += 1
  // A file without any known meeting is a different file, so nothing is missing from it.
  const notInFile =
    used.size === 0
      ? []
      : existing.filter((meeting) => meeting.externalId && !used.has(meeting.id)).map(({ title }) => title)
  const waiting = (name: string): number =>
    items.filter(({ said, action }) => action === "error" && roomNamesOf(said).includes(name)).length
  const unknownRooms = unknown.map((room) => ({ ...room, waiting: waiting(room.name) }))
  return { items, unknownRooms, counts, notInFile }
}
