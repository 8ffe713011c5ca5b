import { isOnlineOnly, isOnSite, isRemote } from "@/lib/core/meetings/rules/remote"
import { joinedRoom, roomsKey } from "@/lib/core/meetings/rules/rooms"
import { canJoinOnline, filledJoinDetails } from "@/lib/kernel/joining/details"
import { clauses, withRemark } from "@/lib/kernel/listed"
import { officeLocale } from "@/lib/kernel/office-profile"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { ItineraryEntry, PlanSnapshot, SeatLabel, SnapshotMeeting } from "../schema"
import { publishedCalls } from "./calls"
import { onlinePeople } from "./online"

type Seat = SeatLabel & { hallId: string }
/** OPEN: the person may choose to come. */
type Role = ItineraryEntry["role"] | "OPEN"
type Room = PlanSnapshot["rooms"][number]

const ONLINE = { remote: true, roomId: undefined, room: "", floor: "", venue: "", address: "" } as const

/** Weakest role first. Somebody who chairs and attends is listed once, as the chair. */
const ROLES = [
  ["ATTEND", "attend"],
  ["SERVE", "serve"],
  ["SPEAK", "speak"],
  ["CHAIR", "chair"],
] as const

/**
 * Everybody's schedule: participation id → lines by time, parents before children. Each meeting is listed once, in the
 * person's main role, also when they do not come (`away`). Headings and unscheduled meetings are left out. People without
 * a meeting have []. `only`: just these people.
 */
export function itinerariesOf(plan: PlanSnapshot, only?: ReadonlySet<string>): Map<string, ItineraryEntry[]> {
  const found = new Map<string, ItineraryEntry[]>()
  for (const { id } of plan.people) if (!only || only.has(id)) found.set(id, [])
  for (const { line: common, roles, away, hallId, seats, calls, remote } of meetingLines(plan).values())
    for (const [personId, role] of roles) {
      const entries = found.get(personId)
      if (!entries) continue
      const own = calls.get(personId) ?? common
      const joins = remote.get(personId)
      const line = joins === undefined ? own : joins ? { ...own, ...ONLINE } : { ...own, roomOnly: true }
      const standing = away.get(personId)
      const seat = line.remote ? undefined : seats.get(personId)
      const part = role === "OPEN" ? { role: "ATTEND" as const, open: true } : { role }
      if (standing) entries.push({ ...line, ...part, seat: null, away: standing })
      else entries.push({ ...line, ...part, seat: seat ? seatIn(hallId, seat) : null })
    }
  for (const { participationId } of plan.meetings.flatMap(({ calls }) => calls ?? []))
    found.get(participationId)?.sort((a, b) => a.startsAt.localeCompare(b.startsAt))
  return found
}

/**
 * Everybody whose schedule may differ between two plans, including those who are in only one. All others have the same
 * lines in both: after a late change that is nearly everybody.
 */
export function touchedPeople(before: PlanSnapshot, after: PlanSnapshot): Set<string> {
  const touched = new Set(before.people.map(({ id }) => id))
  for (const { id } of after.people) if (!touched.delete(id)) touched.add(id)
  const addDiffering = (first: ReadonlyMap<string, unknown>, other: ReadonlyMap<string, unknown>): void => {
    for (const [id, value] of first) if (!isSame(value, other.get(id))) touched.add(id)
    for (const id of other.keys()) if (!first.has(id)) touched.add(id)
  }
  const older = meetingLines(before)
  const newer = meetingLines(after)
  for (const meetingId of new Set([...older.keys(), ...newer.keys()])) {
    const was = older.get(meetingId)
    const is = newer.get(meetingId)
    if (was && is && was.hallId === is.hallId && isSame(was.line, is.line))
      for (const part of ["roles", "away", "seats", "calls", "remote"] as const) addDiffering(was[part], is[part])
    else for (const id of [...(was?.roles.keys() ?? []), ...(is?.roles.keys() ?? [])]) touched.add(id)
  }
  return touched
}

/** Every scheduled session, for readers outside the event. Only titles, times and places pass: other texts may name people. */
export const publicEntries = (plan: PlanSnapshot): ItineraryEntry[] =>
  plan.meetings
    .filter(isScheduled)
    .sort(byTime)
    .map((meeting) => {
      const line = lineOf(meeting, joinedRoom(meeting, plan.rooms))
      return {
        ...pick(line, ["meetingId", "title", "startsAt", "endsAt", "cancelled", "removed", "sequence"]),
        ...pick(line, ["room", "floor", "venue", "address"]),
        ...(line.remote && { remote: true }),
        open: meeting.open,
        role: "ATTEND",
        seat: null,
        chairText: "",
        note: "",
        dress: "",
      }
    })

const isScheduled = ({ startsAt, endsAt }: SnapshotMeeting): boolean => startsAt !== null && endsAt !== null

/** All that schedules say of each scheduled meeting, by time: the line that everybody shares, and the rest by person. */
function meetingLines(plan: PlanSnapshot) {
  const seatings = new Map(plan.seating.map((seating) => [seating.meetingId, seating]))
  const scheduled = plan.meetings.filter(isScheduled)
  const online = scheduled.some(canJoinOnline) ? onlinePeople(plan.people) : []
  return new Map(
    scheduled.sort(byTime).map((meeting) => {
      const seating = seatings.get(meeting.id)
      const line = lineOf(meeting, joinedRoom(meeting, plan.rooms))
      const calls = Array.from(publishedCalls(meeting, plan.event.zone), ([id, { text, titles, ...times }]) => {
        const note = clauses([withRemark(text, titles, officeLocale()), line.note], officeLocale())
        return [id, { ...line, ...times, note }] as const
      })
      const lines = {
        line,
        calls: new Map(calls),
        roles: rolesIn(meeting, plan),
        remote: new Map([...online].map(([id, person]) => [id, isRemote(meeting, person)])),
        away: new Map(meeting.away?.map((absence) => [absence.participationId, absence.standing])),
        hallId: seating?.hallId ?? "",
        seats: new Map(seating?.seats.map((seat) => [seat.participationId, seat])),
      }
      return [meeting.id, lines]
    }),
  )
}

/** A meal is not on the schedule of somebody who attends online, unless they have a part in it. */
function rolesIn(meeting: SnapshotMeeting, { people }: PlanSnapshot): Map<string, Role> {
  const roles = new Map<string, Role>()
  if (meeting.open) for (const { id } of people) roles.set(id, "OPEN")
  for (const id of meeting.notOpenTo ?? []) roles.delete(id)
  for (const [role, list] of ROLES) for (const id of meeting[list]) roles.set(id, role)
  for (const [id, person] of onlinePeople(people))
    if (!isOnSite(meeting, person) && !isRemote(meeting, person) && ["ATTEND", "OPEN"].includes(roles.get(id) ?? ""))
      roles.delete(id)
  return roles
}

const seatIn = (hallId: string, { participationId: _, ...seat }: SeatLabel & { participationId: string }): Seat => ({
  ...seat,
  hallId,
})

const lineOf = (meeting: SnapshotMeeting, room: Room | undefined): Omit<ItineraryEntry, "role" | "seat"> => ({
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
