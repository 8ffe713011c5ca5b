import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import type { EventSettings } from "@/lib/core/events/schema"
import { joinedRoom } from "@/lib/core/meetings/rules/rooms"
import { beginsTogether, isPlenary } from "@/lib/core/meetings/schema/kinds"
import { displayNames } from "@/lib/core/people/rules/display-names"
import { hasLeftList, isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { importanceOf } from "@/lib/core/people/rules/heads"
import { nameOrder } from "@/lib/core/people/rules/name-order"
import { CATEGORIES } from "@/lib/core/people/schema/fields"
import { isAway } from "@/lib/core/presence/rules/answer"
import { absentOf, exclusionAt, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { type DatedMandate, deputiesInOffice, outOfOffice, suspendedAt } from "@/lib/core/presence/rules/mandates"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { outlinePath, placeDoorName } from "@/lib/core/venues/rules/outline"
import { seatName, seatValues } from "@/lib/core/venues/rules/seat-name"
import type { HallGeometry, Seat } from "@/lib/core/venues/schema"
import { oncePer } from "@/lib/kernel/recent"
import { dayOf, instantOf } from "@/lib/kernel/zoned"
import { publishedCalls } from "@/lib/session/itineraries/rules/calls"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import type { Roll, RollHall, RollPerson } from "../schema/register"
import { type QuorumBody, quorumRuleOf } from "./quorum"

export type HeldMeeting = SnapshotMeeting & { readonly startsAt: string; readonly endsAt: string }
type Listed = PlanSnapshot["people"][number]

export const attendersOf = ({ attend, chair, speak }: SnapshotMeeting): string[] => [...attend, ...chair, ...speak]

/** The meetings of a plan at which people can be checked in, by time. */
export const heldMeetings = oncePer((plan: PlanSnapshot): HeldMeeting[] =>
  plan.meetings
    .filter(
      (meeting): meeting is HeldMeeting => !meeting.cancelled && meeting.startsAt !== null && meeting.endsAt !== null,
    )
    .filter((meeting) => attendersOf(meeting).length > 0)
    .sort((a, b) => a.startsAt.localeCompare(b.startsAt)),
)

/** The drawing of a meeting's hall and who has which seat of it; null without a seating plan. */
export function seatsAtMeeting(plan: PlanSnapshot, meetingId: string) {
  const seating = plan.seating.find((candidate) => candidate.meetingId === meetingId)
  const hall = hallOfChart(plan, seating)
  if (!seating || !hall) return null
  const geometry = hallGeometry(hall.description)
  const holders = new Map(seating.seats.map((seat) => [seat.seatId, seat.participationId]))
  const taken = geometry.seats.filter(({ id }) => holders.has(id))
  return { geometry, seats: new Map(taken.map((seat) => [holders.get(seat.id) ?? "", seat])) }
}

const tenths = (value: number): number => Math.round(value * 10) / 10

/** Rows behind the last person are cut off. A floor plan is shown whole. */
function usedHall(geometry: HallGeometry, taken: ReadonlySet<Seat>): RollHall {
  const { width, stage, doors, seats, tables, zones } = geometry
  const height = zones ? geometry.height : Math.max(0, ...[...taken].map(({ y }) => y)) + 2
  const free = seats.filter((seat) => seat.y < height - 0.5 && !taken.has(seat))
  return {
    width,
    height,
    stage,
    doors: doors.map((door) => placeDoorName(door, geometry)).filter(({ y }) => y < height),
    furniture: [...(zones ?? []), ...tables]
      .filter(({ y }) => y < height)
      .map((thing) => outlinePath(thing, { x: 1, y: 1 }))
      .join(""),
    free: free.map(({ x, y }) => `M${tenths(x)} ${tenths(y)}h0`).join(""),
  }
}

/** Those who count: all deputies for a congress, else the body's own among those it is for, else all of those. */
function membersOf(people: readonly Listed[], called: ReadonlySet<string>, body: QuorumBody | undefined): Listed[] {
  const expected = people.filter(({ id }) => called.has(id))
  const deputies = (body === "congress" ? people : expected).filter(({ category }) => category === "DEPUTY")
  const presidium = body === "presidium" ? expected.filter(({ presidiumDuty }) => presidiumDuty !== "") : []
  return [presidium, deputies].find((list) => list.length > 0) ?? expected
}

/** Each person's meeting at the time of this one, or else their next. */
function otherMeetings(plan: PlanSnapshot, meeting: HeldMeeting): Map<string, string> {
  const found = new Map<string, string>()
  for (const other of heldMeetings(plan))
    if (other !== meeting && other.endsAt > meeting.startsAt)
      for (const id of attendersOf(other)) if (!found.has(id)) found.set(id, other.title)
  return found
}

/** A congress lists its people by importance and as numbered. An ordinary event lists them by name. */
function inRollOrder(people: readonly Listed[], settings: EventSettings): Listed[] {
  if (!ASSEMBLIES[settings.eventType].followsCongressRules) return nameOrder(people, settings)
  return [...people].sort(
    (a, b) =>
      importanceOf(a) - importanceOf(b) ||
      CATEGORIES.indexOf(a.category) - CATEGORIES.indexOf(b.category) ||
      a.listNumber - b.listNumber,
  )
}

export type RollContext = Pick<Roll, "version" | "assembly" | "endedAt" | "counted" | "lastCount"> & {
  readonly plan: PlanSnapshot
  readonly settings: EventSettings
  readonly presence: Presence
  readonly erasedOnLeaveIds?: readonly string[]
  /** A small meeting to which units send people. */
  readonly isByUnit?: boolean
  readonly mandates: readonly DatedMandate[]
  readonly now: Date
}

/**
 * Who is expected at a meeting: the published version, with leave and substitutes as they stand now, and without deputies
 * who are not in office or are suspended. Null when the version does not hold the meeting.
 */
export function buildRoll(
  meetingId: string,
  { plan, settings, presence, erasedOnLeaveIds, isByUnit, mandates, now, ...state }: RollContext,
): Roll | null {
  const meeting = heldMeetings(plan).find(({ id }) => id === meetingId)
  if (!meeting) return null
  const startsAt = Date.parse(meeting.startsAt)
  const endsAt = Date.parse(meeting.endsAt)
  const moment = new Date(Math.min(Math.max(now.getTime(), startsAt), state.endedAt ?? endsAt))
  const out = outOfOffice(mandates, moment)
  const suspended = suspendedAt(mandates, moment)
  const mayCome = (id: string): boolean => !out.has(id) && !suspended.has(id)
  const occasion = { meetingId, startsAt: new Date(startsAt) }
  const isListed = (id: string): boolean => exclusionAt(presence, id, occasion) !== "unlisted"
  const quorum = quorumRuleOf(meeting.kind, settings)
  const formerSubstitutes = new Set(meeting.away?.map((absence) => absence.substituteId))
  const called = new Set(attendersOf(meeting).filter((id) => !formerSubstitutes.has(id)))
  const calls = publishedCalls(meeting, plan.event.zone)
  // Without a quorum, a meeting by unit counts places, as its table does: also those of observers, and whoever comes to fill one.
  const countsPlaces = isByUnit === true && quorum === null
  const isDue = (id: string): boolean => {
    const call = calls.get(id)
    return !call || (countsPlaces && (state.endedAt !== null || Date.parse(call.startsAt) <= moment.getTime()))
  }
  // The law counts every deputy of a congress. A place without a name is expected, but is no part of a quorum.
  const mayCount = (person: Listed): boolean =>
    (quorum === null || !isPlaceholder(person)) &&
    (isDue(person.id) || (quorum?.body === "congress" && person.category === "DEPUTY"))
  const counted = plan.people.filter((person) => mayCount(person) && (isListed(person.id) || out.has(person.id)))
  const members = new Set(
    (countsPlaces ? counted.filter(({ id }) => called.has(id)) : membersOf(counted, called, quorum?.body)).map(
      ({ id }) => id,
    ),
  )
  const invited = new Set([...called, ...members, ...meeting.serve].filter(isListed))
  const absent = new Map(absentOf(invited, presence, occasion).map((absence) => [absence.participationId, absence]))
  const names = displayNames(plan.people, state.assembly)
  const seated = seatsAtMeeting(plan, meetingId)
  const elsewhere = otherMeetings(plan, meeting)
  const people = new Map<string, RollPerson>()
  for (const { id, name, unit, post, groupName, duty, category, entryKind } of inRollOrder(plan.people, settings)) {
    if (hasLeftList({ entryKind }) && !isListed(id)) continue
    const seat = seated?.seats.get(id)
    const expected = invited.has(id) && mayCome(id)
    const standing = erasedOnLeaveIds?.includes(id) ? "onLeave" : absent.get(id)?.standing
    const call = calls.get(id)
    people.set(id, {
      id,
      name: names.get(id) ?? name,
      // Many lists have one column for both.
      unit: unit || post,
      group: groupName,
      duty,
      category,
      expected,
      ...(meeting.open && !expected && isListed(id) && mayCome(id) && { mayCome: true }),
      ...(isPlaceholder({ entryKind }) && { awaitsName: true }),
      ...(call && { due: { from: Date.parse(call.startsAt), to: Date.parse(call.endsAt) } }),
      member: expected && members.has(id),
      seat: seat && { ...seatValues(seatName(seat)), x: tenths(seat.x), y: tenths(seat.y) },
      away: standing && isAway(standing) ? standing : undefined,
      barred: out.has(id) ? "outOfOffice" : suspended.has(id) ? "suspended" : undefined,
      elsewhere: expected || !mayCome(id) || (meeting.open && isListed(id)) ? undefined : elsewhere.get(id),
    })
  }
  for (const absence of absent.values()) {
    const { participationId, substituteId: id, substituteName: name } = absence
    const principal = people.get(participationId)
    if (id === null || !principal) continue
    // A substitute who was approved after the version was published takes the seat of the person they stand for.
    const known = people.get(id) ?? { ...principal, id, name, duty: "", away: undefined, member: false }
    const member = countsPlaces ? principal.member : known.member
    people.set(id, { ...known, expected: true, member, elsewhere: undefined, standsFor: principal.name })
    people.set(participationId, {
      ...principal,
      member: principal.member && !countsPlaces,
      seat: known.seat === principal.seat ? undefined : principal.seat,
    })
  }
  const stated = isPlenary(meeting) ? settings.deputiesInOffice : null
  return {
    ...state,
    meetingId,
    title: meeting.title,
    kind: meeting.kind,
    startsAt,
    endsAt,
    room: joinedRoom(meeting, plan.rooms)?.name ?? "",
    eventTitle: plan.event.title,
    zone: plan.event.zone,
    lateMinutes: graceAt(meeting.kind, settings),
    quorum,
    inOffice: deputiesInOffice(stated, members.size, new Set([...out].filter((id) => members.has(id)))),
    suspended: [...suspended].filter((id) => members.has(id)).length,
    groups: [...plan.groups]
      .sort((a, b) => a.kind.localeCompare(b.kind) || a.position - b.position)
      .map(({ name }) => name),
    people: [...people.values()],
    hall: seated && usedHall(seated.geometry, new Set(seated.seats.values())),
  }
}

/** A clock time on the day of a meeting. In one that goes past midnight, early hours are those of its last day. */
export function timeAtMeeting(
  { startsAt, endsAt, zone }: Pick<Roll, "startsAt" | "endsAt" | "zone">,
  time: string,
): number {
  const on = (day: number): number => instantOf(dayOf(new Date(day), zone), time, zone)?.getTime() ?? day
  return Math.abs(on(endsAt) - endsAt) < Math.abs(on(startsAt) - startsAt) ? on(endsAt) : on(startsAt)
}

/** Minutes after which somebody is late. Nobody is late for registration or a meal. */
export const graceAt = (kind: string, { attendance }: EventSettings): number =>
  beginsTogether(kind) ? attendance.lateMinutes : Number.MAX_SAFE_INTEGER
