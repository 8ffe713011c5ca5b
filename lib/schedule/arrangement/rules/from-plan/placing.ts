import { otherRoomsOf } from "@/lib/core/meetings/rules/rooms"
import { hasTime, type Timed } from "@/lib/core/meetings/rules/timed"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { expectedPeople } from "@/lib/schedule/conflicts/rules/fit"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import type { ArrangeWishes, PlanGrid, Stuck } from "../../schema/wishes"
import { keepsPeople, rivalAmong } from "./audience"
import { dayIndex, span } from "./grid"
import { mealStretches } from "./meals"
import { fitFor, freeGrains } from "./rooms"
import { daysOf, startsIn, withStart } from "./starts"
import { parentAround, range } from "./timed"

export type Placing = { allowedRooms: number[]; allowedStarts: (readonly number[])[]; stuck: Stuck | null }

type Rows = (readonly number[])[]

/** Why a meeting has no place: no suitable room, or none free long enough. */
function stuckOf(meeting: MeetingPlan, wishes: ArrangeWishes, prepared: Prepared): Stuck {
  const expected = expectedPeople(meeting, prepared).length
  const fitIn = fitFor(meeting, expected, prepared.plan.settings)
  const fits = prepared.plan.rooms.filter((room) => wishes.rooms.includes(room.id)).map(fitIn)
  if (fits.some((fit) => fit.fits)) return { reason: "no_free_time", meetingId: meeting.id }
  const missing = fits.reduce<readonly string[]>(
    (least, fit) => (fit.missing.length < least.length ? fit.missing : least),
    meeting.equipment ?? [],
  )
  const largest = Math.max(0, ...fits.map((fit) => fit.seats))
  return { reason: "no_room_fits", meetingId: meeting.id, expected, largest, missing }
}

/** Only the rooms of the meeting's current venue, if another one there is suitable. */
function inOwnVenue(meeting: MeetingPlan, rows: Rows, plan: ConflictPlan): Rows {
  const currentRoom = plan.rooms.find((room) => room.id === meeting.roomId)
  const near = plan.rooms.map((room, at) => room.venueId === currentRoom?.venueId && (rows[at]?.length ?? 0) > 0)
  if (!plan.rooms.some((room, at) => near[at] && room.id !== meeting.roomId)) return rows
  return rows.map((row, at) => (near[at] ? row : []))
}

/**
 * The places of a meeting that belongs inside another one: during it or after it, in its venue. Based on the parent's
 * current place; if the parent moves too, they are brought together afterwards.
 */
function besideParent(meeting: MeetingPlan, parent: Timed, rows: Rows, plan: ConflictPlan, grid: PlanGrid): Rows {
  const venue = plan.rooms.find((room) => room.id === parent.roomId)?.venueId
  const minutes = (meeting.to ?? 0) - (meeting.from ?? 0)
  const from = parent.from - grid.base
  const to = parent.to - grid.base
  const inside = (start: number): boolean => {
    const at = start * grid.grainMinutes
    return at >= to || (at >= from && at + minutes <= to)
  }
  return rows.map((row, at) => (plan.rooms[at]?.venueId === venue ? row.filter(inside) : []))
}

/** Without the starts at which a meeting would lose people, or run beside a rival among those that stay (`fixed`). */
function withAudience(
  meeting: MeetingPlan,
  rows: Rows,
  fixed: readonly MeetingPlan[],
  prepared: Prepared,
  grid: PlanGrid,
): Rows {
  if (!prepared.plan.settings?.hasOpenSessions) return rows
  const keeps = keepsPeople(meeting, prepared)
  const minutes = hasTime(meeting) ? meeting.to - meeting.from : (meeting.minutes ?? 0)
  const now = hasTime(meeting) ? span(grid, meeting.from, meeting.to).start : null
  const suits = (start: number): boolean => {
    const from = grid.base + start * grid.grainMinutes
    return start === now || (keeps(from) && !rivalAmong(fixed, meeting.id, { from, to: from + minutes }, prepared))
  }
  const suitable = new Set([...new Set(rows.flat())].filter(suits))
  return rows.map((row) => row.filter((start) => suitable.has(start)))
}

/** The possible rooms and starts of each meeting that can move. */
export function placingOf(plan: ConflictPlan, wishes: ArrangeWishes, prepared: Prepared, grid: PlanGrid) {
  const free = plan.rooms.map((room) => freeGrains(room, grid, prepared))
  const starts = startsIn(grid, wishes, wishes.keepMeals ? mealStretches(plan, grid) : [], free, plan.zone)
  const fixed = plan.meetings.filter(
    (meeting) => !wishes.movable.includes(meeting.id) || otherRoomsOf(meeting).length > 0,
  )
  const everywhere = (meeting: MeetingPlan): Rows => {
    const now = hasTime(meeting) ? span(grid, meeting.from, meeting.to) : null
    const minutes = hasTime(meeting) ? meeting.to - meeting.from : (meeting.minutes ?? 0)
    const input = {
      minutes,
      length: now?.length ?? Math.ceil(minutes / grid.grainMinutes),
      days: daysOf(meeting, wishes),
    }
    const fitIn = fitFor(meeting, expectedPeople(meeting, prepared).length, plan.settings)
    const today = hasTime(meeting) && input.days.includes(grid.days[dayIndex(grid, meeting.from)]?.iso ?? "")
    return plan.rooms.map((room, at): readonly number[] => {
      if (!wishes.rooms.includes(room.id) || !fitIn(room).fits) return []
      const found = starts(input, at)
      // A meeting may keep its current time even off the quarter hour, in the evening or during a meal.
      const stays = now && today && range(now.length).every((n) => free[at]?.[now.start + n] === 1)
      return stays ? withStart(found, now.start) : found
    })
  }
  return (meeting: MeetingPlan): Placing => {
    if (otherRoomsOf(meeting).length > 0)
      return { allowedRooms: [], allowedStarts: [], stuck: { reason: "several_rooms", meetingId: meeting.id } }
    const parent = parentAround(plan, meeting)
    let rows = withAudience(meeting, everywhere(meeting), fixed, prepared, grid)
    if (parent) rows = besideParent(meeting, parent, rows, plan, grid)
    else if (wishes.sameVenue && meeting.roomId !== null) rows = inOwnVenue(meeting, rows, plan)
    const allowedRooms = range(plan.rooms.length).filter((at) => (rows[at]?.length ?? 0) > 0)
    const stuck = allowedRooms.length > 0 ? null : stuckOf(meeting, wishes, prepared)
    return { allowedRooms, allowedStarts: rows, stuck }
  }
}
