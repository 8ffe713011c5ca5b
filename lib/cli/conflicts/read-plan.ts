import { traitsOf } from "@/lib/core/events/rules/assembly"
import { MAX_BYTES, type Window } from "@/lib/core/meetings/rules/exchange/programme"
import { isProgramme } from "@/lib/core/meetings/rules/exchange/read-programme"
import { findRoom, roomsAlike } from "@/lib/core/meetings/rules/import/find-room"
import { identifyPeople } from "@/lib/core/meetings/rules/unlisted"
import type { MeetingPlan, ScopeItem } from "@/lib/core/meetings/schema"
import type { Participant } from "@/lib/core/people/schema"
import type { RoomDto } from "@/lib/core/venues/schema"
import { DAY } from "@/lib/kernel/day-minutes"
import { overlaps, toMinutes } from "@/lib/kernel/interval"
import { DEFAULT_ZONE, instantOf } from "@/lib/kernel/zoned"
import { CONFLICT_CHECKS } from "@/lib/schedule/conflicts/rules/severity"
import { type ConflictPlan, FINDING_KINDS, type FindingKind } from "@/lib/schedule/conflicts/schema"
import { type Asides, noAsides } from "../files/asides"
import { inferAssembly } from "../files/assembly"
import { bytesOf } from "../files/bytes"
import { readRoster } from "../files/roster"
import { readSchedule, roomsNamed, withQuestions } from "../files/schedule"
import { tablesOf } from "../files/tables"
import type { Options } from "./options"
import { roomNamed } from "./own-names"
import { programmePlan } from "./programme-plan"
import { readRooms } from "./rooms-file"

/**
 * `judged`: the kinds of findings that are meaningful for the given files. Others would only say that a file is
 * missing.
 */
export type ReadPlan = {
  plan: ConflictPlan
  /** What was assumed, and what could not be read. */
  asides: Asides
  /** The lines of meetings in the file, by id. */
  lines: ReadonlyMap<string, number>
  judged: ReadonlySet<FindingKind>
  /** The days asked for. */
  window: Window | null
}
/** `from`, `to`: days; endless meetings are read between them. */
export type ReadPlanInput = Pick<
  Options,
  "file" | "rooms" | "roster" | "zone" | "kindNames" | "from" | "to" | "year" | "minutes" | "answers" | "lang"
>

/** The kinds of findings that can be judged with the lists given. Some apply only to sessions. */
const judgedWith = (given: { rooms: boolean; roster: boolean }, isSession: boolean): ReadonlySet<FindingKind> =>
  new Set(
    FINDING_KINDS.filter((kind) => {
      const { needs = [], sessionsOnly = false } = CONFLICT_CHECKS[kind]
      return needs.every((list) => given[list]) && (isSession || !sessionsOnly)
    }),
  )

/**
 * Without a roster, only people named in the schedule can be in two places, because the members of groups are unknown.
 */
function namedInFile(meetings: readonly MeetingPlan[]): { meetings: MeetingPlan[]; participants: Participant[] } {
  const texts = meetings.flatMap(({ scopes }) => scopes.filter(({ kind }) => kind === "TEXT"))
  const people = identifyPeople(texts.map(({ ref }) => ref))
  const renamed = meetings.map((meeting) => ({
    ...meeting,
    scopes: meeting.scopes.flatMap(({ role, kind, ref }): ScopeItem[] => {
      const person = kind === "TEXT" ? people.get(ref) : undefined
      return person ? [{ role, kind: "PERSON", ref: "", participationId: person.id }] : []
    }),
  }))
  return { meetings: renamed, participants: [...new Set(people.values())] }
}

const YEAR = 366 * DAY

/** The days asked for, in minutes. One day alone begins or ends a year. */
function windowOf({ from, to }: ReadPlanInput, zone: string): Window | null {
  const first = from && instantOf(from, "00:00", zone)
  const last = to && instantOf(to, "24:00", zone)
  if (!first && !last) return null
  const start = first ? toMinutes(first) : null
  const end = last ? toMinutes(last) : null
  return { from: start ?? (end ?? 0) - YEAR, to: end ?? (start ?? 0) + YEAR }
}

/** The meetings in the window; all without one. */
export const meetingsWithin = (meetings: readonly MeetingPlan[], window: Window | null): MeetingPlan[] =>
  meetings.filter(({ from, to }) => window === null || (from !== null && to !== null && overlaps(window, { from, to })))

/**
 * The rooms of a spreadsheet. Those that the file of rooms lacks are known by their names, so that their clashes are found
 * too; a schedule of which it knows no room at all belongs to another house.
 */
function roomsFor(names: readonly string[], given: readonly RoomDto[] | null, asides: Asides): readonly RoomDto[] {
  const unknown = given ? names.filter((name) => findRoom(name, given).roomId === null) : names
  if (given && unknown.length === names.length) return given
  if (given && unknown.length > 0)
    asides.notes.push({ namespace: "import", key: "notes.rooms_unknown", values: { rooms: { list: unknown } } })
  return [...(given ?? []), ...unknown.map(roomNamed)]
}

/** The plan without those who do not come. */
function expectedIn(plan: ConflictPlan, away: ReadonlySet<string>): ConflictPlan {
  if (away.size === 0) return plan
  const comes = (id: string | null): boolean => id === null || !away.has(id)
  return {
    ...plan,
    participants: plan.participants.filter(({ id }) => comes(id)),
    meetings: plan.meetings.map((meeting) => ({
      ...meeting,
      scopes: meeting.scopes.filter(({ participationId }) => comes(participationId)),
    })),
  }
}

/** Says which rooms of a file may be one under several names: their clashes are not found. */
function sayAlike(rooms: readonly RoomDto[], asides: Asides): void {
  const alike = roomsAlike(rooms.map(({ name }) => name))
  if (alike.length > 0)
    asides.notes.push({ namespace: "import", key: "notes.rooms_alike", values: { rooms: { list: alike } } })
}

/**
 * Reads a schedule (spreadsheet, frab XML or JSON, calendar) with rooms and people from their own files, or from the
 * schedule itself. Single entries that cannot be read are left out and named. Throws InputError when nothing can be read.
 */
export async function readPlan(asked: ReadPlanInput): Promise<ReadPlan> {
  const { file, rooms: roomsFile, roster: rosterFile, zone: askedZone, kindNames, year, minutes } = asked
  const asides = noAsides()
  const listed =
    rosterFile === null ? null : await readRoster(rosterFile, asides, { answers: asked.answers, locale: asked.lang })
  const roster = listed?.people ?? null
  const away = listed?.away ?? new Set<string>()
  const given =
    roomsFile === null ? null : await readRooms(roomsFile, { answers: asked.answers, asides, locale: asked.lang })
  const lists = { rooms: given !== null, roster: roster !== null }
  const bytes = bytesOf(file, MAX_BYTES / 2 ** 20)
  const zone = askedZone ?? DEFAULT_ZONE
  const window = windowOf(asked, zone)
  const { answers, lang: locale } = asked
  if (isProgramme({ name: file, bytes })) {
    const read = await withQuestions(file, { answers, asides, locale }, (ask) =>
      programmePlan(file, bytes, { rooms: given, roster, zone: askedZone, kindNames, window, minutes, ask }),
    )
    const of = { namespace: "exchange" } as const
    asides.notes.push(...read.notes.map(({ code, ...values }) => ({ ...of, key: `notes.${code}`, values })))
    asides.left.push(...read.left.map(({ line, code, data }) => ({ ...of, key: `faults.${code}`, values: data, line })))
    if (!given) sayAlike(read.plan.rooms, asides)
    return { plan: expectedIn(read.plan, away), lines: read.lines, asides, window, judged: judgedWith(lists, false) }
  }
  const tables = await tablesOf(file, { answers, locale, passBigSheets: true })
  const rooms = roomsFor(roomsNamed(tables, answers, given?.rooms ?? [], roster ?? []), given?.rooms ?? null, asides)
  if (!given) sayAlike(rooms, asides)
  const read = await readSchedule(
    file,
    { participants: roster ?? [], rooms, listedRooms: given?.rooms ?? [], zone, kindNames, year, minutes },
    { answers, locale, tables },
  )
  asides.notes.push(...read.notes)
  asides.left.push(...read.left)
  const { meetings, participants } = roster
    ? { meetings: read.meetings, participants: roster }
    : namedInFile(read.meetings)
  const settings = { hasOpenSessions: roster !== null && traitsOf(inferAssembly(roster)).hasOpenSessions }
  const plan = { zone, meetings, participants, rooms, travel: given?.travel ?? {}, outside: [], settings }
  return { plan: expectedIn(plan, away), lines: read.lines, asides, window, judged: judgedWith(lists, true) }
}
