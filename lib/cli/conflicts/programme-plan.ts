import type { Ask } from "@/lib/core/imports/rules/judge"
import { splitBilledLines } from "@/lib/core/meetings/rules/exchange/billed-lines"
import type {
  Fault,
  ProgrammeMeeting,
  ProgrammeNote,
  ProgrammePerson,
  Window,
} from "@/lib/core/meetings/rules/exchange/programme"
import { roomNamesOf } from "@/lib/core/meetings/rules/exchange/programme"
import { readProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"
import { askUnreadKeys } from "@/lib/core/meetings/rules/exchange/unread-keys"
import { findRoom, roomKey } from "@/lib/core/meetings/rules/import/find-room"
import { namesOnePerson } from "@/lib/core/meetings/rules/person-name"
import { mentionsIn, namesIn } from "@/lib/core/meetings/rules/scope"
import { plainWord } from "@/lib/core/meetings/rules/scope-words"
import { personNamed } from "@/lib/core/meetings/rules/unlisted"
import type { MeetingPlan, ScopeItem } from "@/lib/core/meetings/schema"
import { type KindNames, kindFromWords } from "@/lib/core/meetings/schema/kinds"
import type { Participant } from "@/lib/core/people/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import { DEFAULT_ZONE } from "@/lib/kernel/zoned"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { InputError } from "../input-error"
import { roomNamed } from "./own-names"
import type { Rooms } from "./rooms-file"

type Given = {
  rooms: Rooms | null
  roster: readonly Participant[] | null
  zone: string | null
  kindNames: KindNames
  window?: Window | null
  minutes?: number | null
  ask?: Ask
}

/**
 * The ids of people in the file. Some entries give a person's address and others only the name: one name with one
 * address is one person.
 */
function sameId(people: readonly ProgrammePerson[]): (person: ProgrammePerson) => string {
  const addresses = new Map<string, Set<string>>()
  for (const { id, name } of people)
    if (id !== name) addresses.set(plainWord(name), (addresses.get(plainWord(name)) ?? new Set()).add(id))
  return ({ id, name }) => {
    const [only, ...others] = id === name ? (addresses.get(plainWord(name)) ?? []) : []
    return only !== undefined && others.length === 0 ? only : id === name ? plainWord(name) : id
  }
}

/** The people of the file: matched to the roster by name, otherwise identified by the file's own ids. */
function peopleOf(meetings: readonly ProgrammeMeeting[], roster: readonly Participant[] | null) {
  const participants = [...(roster ?? [])]
  const byName = new Map<string, Participant | null>()
  for (const person of participants) {
    const name = plainWord(person.name)
    byName.set(name, byName.has(name) ? null : person)
  }
  const known = new Map<string, string>()
  const personId = sameId(meetings.flatMap(({ people }) => people ?? []))
  const idOf = (person: ProgrammePerson): string => {
    const id = personId(person)
    const found = known.get(id)
    if (found !== undefined) return found
    const listed = byName.get(plainWord(person.name))
    const own = listed?.id ?? `file:${id}`
    if (!listed) participants.push(personNamed(own, person.name))
    known.set(id, own)
    return own
  }
  const scopes = new Map(
    meetings.map(({ id, people }): [string, ScopeItem[]] => [
      id,
      (people ?? []).map((person) => ({
        ...({ role: person.role, kind: "PERSON", ref: "", optional: person.optional } as const),
        participationId: idOf(person),
      })),
    ]),
  )
  return { participants, scopes }
}

/**
 * The rooms of the file. With a file of rooms, those it lacks are kept under their own names and reported; a schedule of
 * which it knows no room at all belongs to another house and is refused.
 */
function roomsOf(file: string, meetings: readonly ProgrammeMeeting[], given: Rooms | null) {
  const rooms = new Map<string, RoomDto>()
  const ids = new Map<string, string>()
  const unknown: { line: number; room: string; nearest: readonly string[] }[] = []
  for (const { room, line } of meetings.flatMap((meeting) =>
    roomNamesOf(meeting).map((room) => ({ room, line: meeting.line })),
  )) {
    if (ids.has(room)) continue
    const found = given ? findRoom(room, given.rooms) : { roomId: null, nearest: [] }
    if (found.roomId === null) {
      const key = roomKey(room) || room
      if (given && !rooms.has(key)) unknown.push({ line, room, nearest: found.nearest })
      if (!rooms.has(key)) rooms.set(key, roomNamed(room))
      ids.set(room, rooms.get(key)?.id ?? room)
    } else ids.set(room, found.roomId)
  }
  const [first] = unknown
  if (first && rooms.size === new Set(ids.values()).size) {
    const values = { room: first.room, nearest: { list: first.nearest } }
    const where = { file, line: first.line, more: 0 }
    throw new InputError("line", where, { namespace: "import", key: "problems.room_unknown", values })
  }
  const notes = unknown.map(({ line, room }): ProgrammeNote => ({ code: "room_unknown", line, room }))
  return { rooms: [...(given?.rooms ?? []), ...rooms.values()], ids, notes }
}

/** The entry with the speakers and moderators whom its description names. */
function withBilledNames(meeting: ProgrammeMeeting): ProgrammeMeeting {
  const { speaker, moderator } = splitBilledLines(meeting.description)
  const named = (text: string, role: ProgrammePerson["role"]): ProgrammePerson[] =>
    mentionsIn(text)
      .filter(namesOnePerson)
      .flatMap(namesIn)
      .map((name) => ({ id: name, name, role, optional: false }))
  const billed = speaker + moderator === "" ? [] : [...named(speaker, "SPEAK"), ...named(moderator, "CHAIR")]
  return billed.length > 0 ? { ...meeting, people: [...(meeting.people ?? []), ...billed] } : meeting
}

export type ProgrammePlan = {
  plan: ConflictPlan
  notes: readonly ProgrammeNote[]
  left: readonly Fault[]
  /** The line of each meeting by its id. */
  lines: ReadonlyMap<string, number>
}

/**
 * Converts a programme or calendar to a plan, with the file's own ids, and with the given rooms and people or those
 * named in the file. `left`: what could not be read. Throws InputError when that is everything.
 */
export function programmePlan(file: string, bytes: Uint8Array, given: Given): ProgrammePlan {
  const { rooms: house, window = null } = given
  const isRoom = house ? (name: string): boolean => findRoom(name, house.rooms).roomId !== null : undefined
  const { programme, faults } = readProgramme(bytes, {
    zone: given.zone ?? DEFAULT_ZONE,
    window,
    isRoom,
    kindNames: given.kindNames,
    minutes: given.minutes,
  })
  const [fault] = faults
  if (fault) {
    const values = { file, line: fault.line, more: faults.length - 1 }
    throw new InputError("line", values, {
      namespace: "exchange",
      key: `faults.${fault.code}`,
      values: { ...fault.data },
    })
  }
  // A series may have been read although none of its days was asked for.
  if (
    programme.meetings.length === 0 &&
    !programme.notes.some(({ code }) => code === "series" || code === "series_endless")
  ) {
    const why = programme.notes.findLast(({ code }) => code.endsWith("left_out") || code === "series_over")
    if (!why) throw new InputError("nothing", { file, what: "schedule" })
    throw new InputError(
      "nothing_read",
      { file },
      { namespace: "exchange", key: `notes.${why.code}`, values: { ...why } },
    )
  }
  const { left } = programme
  const billed = programme.format === "ics" ? programme.meetings.map(withBilledNames) : programme.meetings
  const meetings = given.ask ? askUnreadKeys({ ...programme, meetings: billed }, given.ask) : billed
  const { rooms, ids, notes } = roomsOf(file, meetings, house)
  const { participants, scopes } = peopleOf(meetings, given.roster)
  const plans = meetings.map(
    (meeting, position): MeetingPlan => ({
      id: meeting.id,
      eventId: "",
      parentId: null,
      code: meeting.code,
      title: meeting.title,
      kind: kindFromWords(meeting.kind, given.kindNames),
      from: meeting.from,
      to: meeting.to,
      roomId: ids.get(meeting.room) ?? null,
      otherRoomIds: (meeting.otherRooms ?? []).flatMap((name) => ids.get(name) ?? []),
      track: meeting.track,
      description: meeting.description,
      layout: "",
      position,
      scopes: scopes.get(meeting.id) ?? [],
      scopeText: "",
      chairText: "",
      note: meeting.note,
      dress: "",
      cancelled: meeting.cancelled,
      revision: 0,
      agenda: [],
    }),
  )
  const zone = given.zone ?? programme.zone ?? DEFAULT_ZONE
  const plan = { zone, meetings: plans, participants, rooms, travel: house?.travel ?? {}, outside: [] }
  const lines = new Map(meetings.map(({ id, line }) => [id, line]))
  return { plan, notes: [...programme.notes, ...notes, ...cancelledIn(meetings)], left, lines }
}

/** Says how many meetings hold nothing because they are cancelled. */
function cancelledIn(meetings: readonly ProgrammeMeeting[]): ProgrammeNote[] {
  const [first, ...others] = meetings.filter(({ cancelled }) => cancelled)
  return first ? [{ code: "cancelled_ignored", line: first.line, count: others.length + 1 }] : []
}
