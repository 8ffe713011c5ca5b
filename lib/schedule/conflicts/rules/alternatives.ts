import { parallelGroups } from "@/lib/core/meetings/rules/parallel-groups"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { DAY } from "@/lib/kernel/day-minutes"
import { oncePer, Recent } from "@/lib/kernel/recent"
import { blocksPublishing } from "@/lib/kernel/severity"
import type { Finding } from "../schema"
import { isCrowd } from "./crowds"
import { type Finder, finderFor } from "./finder/finder"
import { estimateOpenAudience, inputOfMeeting } from "./finder/input"
import { momentOf } from "./finder/moment"
import type { AgainstReason, RoomFit } from "./finder/reasons"
import { roomFits } from "./finder/room-fits"
import { closedThen, type RoomNature, takenBy } from "./finder/room-nature"
import { DIFFERENT, SIMILAR } from "./finder/room-use"
import { isPossible, timeReasons } from "./finder/time-reasons"
import { editJudge } from "./one-edit/judge"
import { personFixes } from "./person-fixes"
import type { Prepared } from "./prepare"
import { CONFLICT_CHECKS } from "./severity"
import { wallMinutes } from "./wall-clock"

/** Another room at the same time. `shortBy`: the number of missing seats. `wait`: minutes until the room is free. */
type RoomAlternative = {
  kind: "room"
  meetingId: string
  roomId: string
  capacity: number
  expected: number
  floor: string
  sameVenue: boolean
  sameFloor: boolean
  shortBy: number
  wait: number
}
/** Another time in the same room. `shift` in minutes, negative = earlier. */
type TimeAlternative = {
  kind: "time"
  meetingId: string
  roomId: string | null
  from: number
  to: number
  shift: number
  /** All groups of the meeting's slot move. */
  slot?: true
}
export type Alternative = RoomAlternative | TimeAlternative

const STEP = 5
/** A meeting moves by a day at most, and what people do a day before and after that bears on ways and meals. */
const REACH = 3 * DAY

const lastEndOf = oncePer(({ to }: Prepared) => to.reduce((last, end) => Math.max(last, end), Number.NEGATIVE_INFINITY))

/** The other groups that move with this meeting of a finding. */
function otherGroups(id: string, { wholeSlots }: Finding, { plan }: Prepared): MeetingPlan[] {
  const slot = wholeSlots?.includes(id) ? parallelGroups(plan.meetings).get(id) : undefined
  return (slot?.members ?? []).filter((meeting) => meeting.id !== id)
}

/** The meetings of a finding that could move, easiest first: fewer people, not a heading, part of this event. */
function movable(finding: Finding, prepared: Prepared): string[] {
  if (finding.kind === "people_unknown" || isCrowd(finding)) return []
  const ids = finding.kind === "travel_too_short" ? [finding.b, finding.a] : [finding.a, finding.b]
  const real = ids.filter((id): id is string => id !== null && prepared.meetings.get(id)?.from != null)
  const firstOnly = finding.kind === "travel_too_short" || finding.kind === "order_broken"
  if (firstOnly || finding.kind.startsWith("child_")) return real.slice(0, 1)
  const sizeOf = (id: string): number =>
    otherGroups(id, finding, prepared).reduce((sum, other) => sum + prepared.peopleOf(other.id).length, 0) +
    prepared.peopleOf(id).length +
    estimateOpenAudience(prepared.meetings.get(id), prepared)
  return real.sort((x, y) => sizeOf(x) - sizeOf(y))
}

const amount = <C extends AgainstReason["code"]>(fit: RoomFit, code: C): Extract<AgainstReason, { code: C }> | null =>
  (fit.against.find((reason) => reason.code === code) as Extract<AgainstReason, { code: C }> | undefined) ?? null

/** Rooms for the meeting at its own time: suitable ones first, then those a few seats short or free a little later. */
function roomAlternatives(finder: Finder, limit = 3): RoomAlternative[] {
  const { meetingId, now } = finder.ask
  if (meetingId === null || now === null) return []
  const currentRoom = now.roomId === null ? undefined : finder.prepared.rooms.get(now.roomId)
  const own = roomIdsOf(finder.prepared.meetings.get(meetingId) ?? now)
  const uses = new Map(finder.rooms.map(({ room, use }) => [room.id, use.rank]))
  const fits = roomFits(finder, now).filter((fit) => fit.verdict !== "no" && !own.includes(fit.roomId))
  // Beside a free workshop room, nobody wants to hear of the lobby.
  const hasSimilar = fits.some(({ roomId, verdict }) => verdict === "fits" && uses.get(roomId) === SIMILAR)
  return fits
    .filter((fit) => !hasSimilar || uses.get(fit.roomId) !== DIFFERENT)
    .filter((fit) => !fit.against.some(({ code }) => code === "lacks" || code === "no_layout"))
    .slice(0, limit)
    .map((fit): RoomAlternative => {
      const room = finder.prepared.rooms.get(fit.roomId)
      const sameVenue = room?.venueId === currentRoom?.venueId
      return {
        kind: "room",
        meetingId,
        roomId: fit.roomId,
        capacity: fit.capacity,
        expected: fit.expected,
        floor: room?.floor ?? "",
        sameVenue,
        sameFloor: sameVenue && Boolean(room?.floor) && room?.floor === currentRoom?.floor,
        shortBy: amount(fit, "too_small")?.short ?? 0,
        wait: amount(fit, "free_later")?.wait ?? 0,
      }
    })
}

/** True when the meeting's own room and all its people are free at another time. */
function timeIsFree(finder: Finder, nature: RoomNature | undefined, from: number, to: number): boolean {
  if (nature && takenBy(nature, from, to)) return false
  const venue = nature?.venue ?? -1
  const presence = finder.presence(from, to, venue)
  if (presence.busyRequired > 0 || (nature && presence.lateRequired > 0)) return false
  const moment = momentOf(finder, from, to)
  if (nature && closedThen(nature, moment)) return false
  return isPossible(timeReasons(finder, moment))
}

/**
 * Other times for the meeting in its own room, in steps of five minutes within the hours of the day: the nearest time
 * of each free period on the same day, or on the adjacent days when there is none. Nearest first. Never takes away a
 * meal. The time must also suit the `others` of its slot.
 */
function timeAlternatives(finder: Finder, others: readonly Finder[], limit: number): TimeAlternative[] {
  const { meetingId, now } = finder.ask
  if (meetingId === null || now === null) return []
  const { prepared } = finder
  const start = now.from
  const length = now.to - now.from
  // The days of the plan, limited to one day before and after the meeting.
  const first = Math.max(prepared.slots[0]?.from ?? start, start - 1440)
  const last = Math.min(Math.max(lastEndOf(prepared), now.to), now.to + 1440)
  const movers = [finder, ...others].map((mover) => ({
    mover,
    nature: mover.rooms.find(({ room }) => room.id === mover.ask.now?.roomId),
  }))
  const free = (shift: number): boolean => {
    const from = start + shift
    return (
      from >= first &&
      from + length <= last &&
      movers.every(({ mover, nature }) => timeIsFree(mover, nature, from, from + length))
    )
  }
  const shifts: number[] = []
  for (const direction of [1, -1]) {
    let before = false
    for (let steps = 1; steps * STEP <= 1440 && shifts.length < 2 * limit; steps += 1) {
      const fits = free(direction * steps * STEP)
      if (fits && !before) shifts.push(direction * steps * STEP)
      before = fits
    }
  }
  const dayOf = (minutes: number): number => Math.floor(wallMinutes(minutes, prepared.plan.zone) / 1440)
  const sameDay = shifts.filter((shift) => dayOf(start + shift) === dayOf(start))
  return (sameDay.length > 0 ? sameDay : shifts)
    .sort((x, y) => Math.abs(x) - Math.abs(y) || y - x)
    .slice(0, limit)
    .map((shift) => ({
      kind: "time",
      meetingId,
      roomId: now.roomId,
      from: start + shift,
      to: start + shift + length,
      shift,
      ...(others.length > 0 ? { slot: true as const } : {}),
    }))
}

const finders = oncePer((_: Prepared) => new Recent<Finder>(200))

/** Cached per meeting, because a meeting may have several findings. */
function finderOf(meeting: MeetingPlan, prepared: Prepared, otherRooms: boolean): Finder {
  const known = finders(prepared)
  const key = `${otherRooms} ${meeting.id}`
  const within = { from: (meeting.from ?? 0) - REACH, to: (meeting.to ?? 0) + REACH }
  const own = prepared.rooms.get(meeting.roomId ?? "")
  const rooms = otherRooms ? prepared.plan.rooms : own ? [own] : []
  return known.get(key) ?? known.set(key, finderFor(inputOfMeeting(meeting, prepared), prepared, { within, rooms }))
}

/** When both meetings need the same people, another room alone does not help. */
const isSolvedBy = (finding: Finding, kind: Alternative["kind"]): boolean =>
  CONFLICT_CHECKS[finding.kind].solvedBy.includes(kind) &&
  !(kind === "room" && finding.kind === "room_taken" && finding.people.length > 0)

/** Looks up the blocking conflicts that a meeting has at its present place. */
const blockersIn = oncePer((prepared: Prepared) => {
  const judge = editJudge(prepared)
  return oncePer(({ id, roomId, from, to }: MeetingPlan) =>
    judge({ meetingId: id, roomId, from, to }).filter(blocksPublishing),
  )
})

/** Yields the alternatives for a finding lazily: those that clear the most conflicts first, then rooms before times, then by
 * ease of moving. Rooms that are a little too small, or free a little later, come last. */
function* offersFor(finding: Finding, prepared: Prepared, limit: number, otherRooms = true): Generator<Alternative> {
  const kinds = (["room", "time"] as const).filter((kind) => isSolvedBy(finding, kind))
  // One person's clash is no reason to solve another kind of conflict by a new time.
  const callsForMove = (blocker: Finding): boolean =>
    blocker.kind === finding.kind || personFixes(blocker, prepared).length === 0
  const ways = movable(finding, prepared).flatMap((id) => {
    const meeting = prepared.meetings.get(id)
    if (!meeting) return []
    const others = otherGroups(id, finding, prepared)
    // Taking one group out of its slot earns no precedence.
    const leavesSlot = others.length === 0 && parallelGroups(prepared.plan.meetings).has(id)
    const blockers = leavesSlot
      ? []
      : [meeting, ...others].flatMap((mover) => blockersIn(prepared)(mover)).filter(callsForMove)
    return kinds
      .filter((kind) => kind === "time" || (otherRooms && others.length === 0))
      .map((kind) => ({
        meeting,
        others,
        kind,
        clears: Math.max(1, blockers.filter((blocker) => isSolvedBy(blocker, kind)).length),
      }))
  })
  ways.sort((x, y) => y.clears - x.clears || kinds.indexOf(x.kind) - kinds.indexOf(y.kind))
  const compromises: RoomAlternative[] = []
  for (const { meeting, others, kind } of ways) {
    const finder = finderOf(meeting, prepared, otherRooms)
    if (kind === "time") {
      const groups = others.map((other) => finderOf(other, prepared, false))
      yield* timeAlternatives(finder, groups, limit)
      continue
    }
    for (const offer of roomAlternatives(finder, limit))
      if (offer.shortBy + offer.wait > 0) compromises.push(offer)
      else yield offer
  }
  yield* compromises
}

/**
 * The moves that solve a finding: the best free rooms and the nearest free times of its meetings, while everything else stays in
 * place. Empty when nothing fits or nothing needs to move. Without `otherRooms` only times are offered.
 */
export const solvingMoves = (finding: Finding, prepared: Prepared, limit = 3, otherRooms = true): Alternative[] => [
  ...offersFor(finding, prepared, limit, otherRooms),
]

/** The moves to suggest. One person's clash gets none if it can be solved for that person. */
export const alternatives = (finding: Finding, prepared: Prepared, limit = 3): Alternative[] =>
  personFixes(finding, prepared).length > 0 ? [] : solvingMoves(finding, prepared, limit)

/** The first of `alternatives`, without computing the others; null when there is none. */
export const firstAlternative = (finding: Finding, prepared: Prepared): Alternative | null =>
  personFixes(finding, prepared).length > 0 ? null : (offersFor(finding, prepared, 3).next().value ?? null)
