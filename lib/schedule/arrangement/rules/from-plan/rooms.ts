import type { RoomHold } from "@/lib/core/meetings/rules/holds"
import { resolveNumbers } from "@/lib/core/meetings/rules/resolve"
import { addUnlisted } from "@/lib/core/meetings/rules/unlisted"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { workingDay } from "@/lib/core/office/rules/working-day"
import type { RoomDto, TravelMinutes } from "@/lib/core/venues/schema"
import { isShown } from "@/lib/kernel/severity"
import { missingEquipment } from "@/lib/schedule/conflicts/rules/equipment"
import { seatsOf } from "@/lib/schedule/conflicts/rules/fit"
import { closedMinutes } from "@/lib/schedule/conflicts/rules/opening"
import type { Prepared } from "@/lib/schedule/conflicts/rules/prepare"
import { severityIn } from "@/lib/schedule/conflicts/rules/severity"
import type { ConflictSettings, FindingKind } from "@/lib/schedule/conflicts/schema"
import type { PlanGrid } from "../../schema/wishes"
import { span } from "./grid"

/** The required and the optional people of a meeting as roster numbers. Nobody is in both. */
export function peopleFor(meeting: MeetingPlan, prepared: Prepared): { required: number[]; preferred: number[] } {
  const required = resolveNumbers(
    meeting.scopes.filter((item) => !item.optional),
    prepared.roster,
  )
  const must = new Set(required)
  const all = prepared.peopleOf(meeting.id)
  return {
    required: [...addUnlisted(required, meeting.scopes, prepared.roster)],
    preferred: [...all].filter((number) => !must.has(number)),
  }
}

export type RoomFit = { fits: boolean; seats: number; missing: readonly string[] }

/**
 * Returns a check whether a room is suitable: enough seats in the requested layout, and the equipment if the office
 * requires it. `expected`: people who need a seat.
 */
export function fitFor(meeting: MeetingPlan, expected: number, settings: ConflictSettings | undefined) {
  const matters = (kind: FindingKind): boolean => isShown(severityIn(settings, kind))
  return (room: RoomDto): RoomFit => {
    const seats = seatsOf(room, meeting.layout).capacity
    const missing = missingEquipment(room.equipment, meeting.equipment ?? [])
    const enough = expected <= seats || !matters("room_too_small")
    const equipped = missing.length === 0 || !matters("equipment_missing")
    return { fits: enough && equipped && room.bookable !== false, seats, missing }
  }
}

/** The searches know only main rooms. They never move a meeting with several rooms, and treat its other rooms as taken. */
export const holdsAsOtherRoom = (roomId: string, { holds, meetings }: Prepared): RoomHold[] =>
  holds.filter((hold) => hold.roomId === roomId && hold.members.some((id) => meetings.get(id)?.roomId !== roomId))

/**
 * For each grain whether the room is free for a meeting: open, and without other holds, extended by this room's set-up
 * and clear-away. Partly taken grains are taken.
 */
export function freeGrains(room: RoomDto, grid: PlanGrid, prepared: Prepared): Uint8Array {
  const last = grid.days[grid.days.length - 1]
  const count = span(grid, grid.base, last?.to ?? grid.base).length
  const free = new Uint8Array(count)
  const { grainMinutes: step } = grid
  for (const day of grid.days) {
    if (room.openDays === "WORKDAYS" && !workingDay(day.iso, prepared.plan.settings?.ownDays).works) continue
    const { start, length } = span(grid, day.from, day.to)
    for (let grain = start; grain < start + length; grain += 1) {
      const at = grid.base + grain * step
      if (closedMinutes(at, at + step, room.opensAt, room.closesAt, prepared.plan.zone) === 0) free[grain] = 1
    }
  }
  const outside = prepared.plan.outside.filter(
    (hold) => hold.subjectKind === "ROOM" && hold.subjectId === room.id && !hold.tentative,
  )
  for (const hold of [...outside, ...holdsAsOtherRoom(room.id, prepared)]) {
    const { start, length } = span(grid, hold.from - room.clearAwayMinutes, hold.to + room.setUpMinutes)
    free.fill(0, Math.max(0, start), Math.max(0, Math.min(count, start + length)))
  }
  return free
}

/** Travel time between the venues of all rooms in grains. Unknown = 0. */
export const wayTable = (rooms: readonly RoomDto[], travel: TravelMinutes, grainMinutes: number): number[][] =>
  rooms.map((from) =>
    rooms.map((to) =>
      from.venueId === to.venueId ? 0 : Math.ceil((travel[`${from.venueId}>${to.venueId}`] ?? 0) / grainMinutes),
    ),
  )
