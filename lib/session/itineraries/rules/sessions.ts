// A plan's sessions, arranged so that one person's line of each is looked up and not searched for.

import { isOnlineOnly, isOnSite, isRemote } from "@/lib/core/meetings/rules/remote"
import { joinedRoom, roomsKey } from "@/lib/core/meetings/rules/rooms"
import { canJoinOnline, filledJoinDetails } from "@/lib/kernel/joining/details"
import { clauses, withRemark } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { oncePer } from "@/lib/kernel/recent"
import type { ItineraryEntry, PlanSnapshot, SeatLabel, SnapshotMeeting, StagePartner } from "../schema"
import { publishedCalls } from "./calls"
import { onlinePeople } from "./online"

/** OPEN: the person may choose to come. */
type Role = ItineraryEntry["role"] | "OPEN"
type Room = PlanSnapshot["rooms"][number]
type Line = Omit<ItineraryEntry, "role" | "seat">

/** All that schedules say of one meeting: what everybody shares, and the rest by participation id. */
export type Session = {
  readonly line: Line
  readonly hallId: string
  /** The role of everybody who is not in `roles`. Null: it is not on their schedule. */
  readonly usualRole: "OPEN" | null
  readonly roles: ReadonlyMap<string, Role | null>
  readonly calls: ReadonlyMap<string, Line>
  /** For those who attend the event online: whether they can join this meeting. */
  readonly remote: ReadonlyMap<string, boolean>
  readonly away: ReadonlyMap<string, NonNullable<ItineraryEntry["away"]>>
  readonly seats: ReadonlyMap<string, SeatLabel & { participationId: string }>
  /** For those who chair or speak: the others who do. */
  readonly stage: ReadonlyMap<string, readonly StagePartner[]>
  /** The entries of those who have nothing but a role, each made when it is first needed. */
  readonly shared: Partial<Record<Role, ItineraryEntry>>
}

const ONLINE = { remote: true, roomId: undefined, room: "", floor: "", venue: "", address: "" } as const

/** Weakest role first. Somebody who chairs and attends is listed once, as the chair. */
const ROLES = [
  ["ATTEND", "attend"],
  ["SERVE", "serve"],
  ["SPEAK", "speak"],
  ["CHAIR", "chair"],
] as const

/** The meetings that have a time, in its order. */
export const scheduledMeetings = ({ meetings }: PlanSnapshot): SnapshotMeeting[] =>
  meetings.filter(({ startsAt, endsAt }) => startsAt !== null && endsAt !== null).sort(byTime)

/** The scheduled meetings by time. With `only`, they are right just for these people. */
export function sessionsOf(plan: PlanSnapshot, only?: ReadonlySet<string>): Session[] {
  const isWanted = (id: string): boolean => only?.has(id) ?? true
  const seatings = new Map(plan.seating.map((seating) => [seating.meetingId, seating]))
  const scheduled = scheduledMeetings(plan)
  const online = [...onlinePeople(plan.people).values()].filter(({ id }) => isWanted(id))
  const joining = scheduled.some(canJoinOnline) ? online : []
  return scheduled.map((meeting) => {
    const { hallId = "", seats = [] } = seatings.get(meeting.id) ?? {}
    const line = lineOf(meeting, joinedRoom(meeting, plan.rooms))
    const calls = Array.from(publishedCalls(meeting, plan.event.zone), ([id, { text, titles, ...times }]) => {
      const note = clauses([withRemark(text, titles, officeLocale()), line.note], officeLocale())
      return [id, { ...line, ...times, note }] as const
    })
    return {
      line,
      hallId,
      usualRole: meeting.open ? "OPEN" : null,
      roles: rolesIn(meeting, isWanted, online),
      calls: new Map(calls),
      remote: new Map(joining.map((person) => [person.id, isRemote(meeting, person)])),
      away: new Map(meeting.away?.map((absence) => [absence.participationId, absence.standing])),
      seats: new Map(
        seats.filter((seat) => isWanted(seat.participationId)).map((seat) => [seat.participationId, seat]),
      ),
      stage: stageOf(meeting, plan, isWanted),
      shared: {},
    }
  })
}

/** A meal is not on the schedule of somebody who attends online, unless they have a part in it. */
function rolesIn(
  meeting: SnapshotMeeting,
  isWanted: (id: string) => boolean,
  online: PlanSnapshot["people"],
): Session["roles"] {
  const roles = new Map<string, Role | null>()
  for (const id of meeting.notOpenTo ?? []) if (isWanted(id)) roles.set(id, null)
  for (const [role, list] of ROLES) for (const id of meeting[list]) if (isWanted(id)) roles.set(id, role)
  for (const person of online)
    if (!isOnSite(meeting, person) && !isRemote(meeting, person) && (roles.get(person.id) ?? "ATTEND") === "ATTEND")
      roles.set(person.id, null)
  return roles
}

const namesIn = oncePer((people: PlanSnapshot["people"]) => new Map(people.map(({ id, name }) => [id, name])))

function stageOf(
  { chair, speak, away = [] }: SnapshotMeeting,
  plan: PlanSnapshot,
  isWanted: (id: string) => boolean,
): Session["stage"] {
  const ids = [...new Set([...chair, ...speak])]
  if (ids.length < 2 || !ids.some(isWanted)) return new Map()
  const having = (role: StagePartner["role"], list: readonly string[]): StagePartner[] =>
    list.flatMap((id) => {
      const name = namesIn(plan.people).get(id)
      return name && !away.some(({ participationId }) => participationId === id) ? { id, name, role } : []
    })
  const all = [...having("CHAIR", chair), ...having("SPEAK", speak)]
  const others = ids.filter(isWanted).map((id) => [id, all.filter((partner) => partner.id !== id)] as const)
  return new Map(others.filter(([, partners]) => partners.length > 0))
}

const partOf = (role: Role): Pick<ItineraryEntry, "role" | "open"> =>
  role === "OPEN" ? { role: "ATTEND", open: true } : { role }

/** The entry of somebody who is in the plan. Undefined if the session is not on their schedule. */
function entryOf(session: Session, id: string): ItineraryEntry | undefined {
  const named = session.roles.get(id)
  const role = named === undefined ? session.usualRole : named
  if (role === null) return undefined
  const called = session.calls.get(id) ?? session.line
  const stage = session.stage.get(id)
  const own: Line = stage ? { ...called, stage } : called
  const joins = session.remote.get(id)
  const line: Line = joins === undefined ? own : joins ? { ...own, ...ONLINE } : { ...own, roomOnly: true }
  const away = session.away.get(id)
  if (away) return { ...line, ...partOf(role), seat: null, away }
  const seat = line.remote ? undefined : session.seats.get(id)
  if (seat) {
    const { participationId: _, ...label } = seat
    return { ...line, ...partOf(role), seat: { ...label, hallId: session.hallId } }
  }
  if (line !== session.line) return { ...line, ...partOf(role), seat: null }
  session.shared[role] ??= { ...line, ...partOf(role), seat: null }
  return session.shared[role]
}

/** One person's entries of these sessions, by the time at which they are expected. */
export function entriesIn(sessions: readonly Session[], id: string): ItineraryEntry[] {
  const entries: ItineraryEntry[] = []
  let isCalled = false
  for (const session of sessions) {
    const entry = entryOf(session, id)
    if (entry) entries.push(entry)
    isCalled ||= session.calls.has(id)
  }
  return isCalled ? entries.sort((a, b) => a.startsAt.localeCompare(b.startsAt)) : entries
}

/** Whether somebody has more than one session that takes place. It stops at the second. */
export function hasSeveralSessions(sessions: readonly Session[], id: string): boolean {
  const isOwn = (session: Session): boolean => !session.line.cancelled && entryOf(session, id) !== undefined
  const first = sessions.findIndex(isOwn)
  return first >= 0 && sessions.some((session, at) => at > first && isOwn(session))
}

export const lineOf = (meeting: SnapshotMeeting, room: Room | undefined): Line => ({
  meetingId: meeting.id,
  title: meeting.title,
  startsAt: meeting.startsAt ?? "",
  endsAt: meeting.endsAt ?? "",
  roomId: room && roomsKey(meeting),
  room: room?.name ?? "",
  floor: room?.floor ?? "",
  venue: room?.venueName ?? "",
  address: room?.address ?? "",
  ...filledJoinDetails(meeting),
  ...(isOnlineOnly(meeting) && { remote: true }),
  chairText: meeting.chairText,
  note: meeting.note,
  dress: meeting.dress,
  cancelled: meeting.cancelled,
  removed: false,
  sequence: 0,
})

/**
 * ISO instants in the same format can be compared as text. If two begin together, the longer one is the parent and
 * comes first.
 */
function byTime(a: SnapshotMeeting, b: SnapshotMeeting): number {
  const startA = a.startsAt ?? ""
  const startB = b.startsAt ?? ""
  if (startA !== startB) return startA < startB ? -1 : 1
  const endA = a.endsAt ?? ""
  const endB = b.endsAt ?? ""
  if (endA !== endB) return endA > endB ? -1 : 1
  return a.id < b.id ? -1 : 1
}
