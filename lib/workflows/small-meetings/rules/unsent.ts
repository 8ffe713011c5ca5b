import { isSame } from "@/lib/kernel/same"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { planFormat } from "@/lib/session/itineraries/schema/plan"

const byId = <T extends { id: string }>(rows: readonly T[]): Record<string, T> =>
  Object.fromEntries(rows.map((row) => [row.id, row]))

/** What a plan says, without the order of its lists: a late change freezes them in another. */
const contentOf = ({ meetings, people, seating }: PlanSnapshot) => ({
  people: byId(people),
  meetings: meetings.map(({ attend, chair, speak, serve, away = [], ...meeting }) => ({
    ...meeting,
    lists: [attend, chair, speak, serve].map((ids) => [...ids].sort()),
    away: Object.fromEntries(away.map((absence) => [absence.participationId, absence])),
  })),
  seats: Object.fromEntries(seating.flatMap(({ seats }) => seats.map((seat) => [seat.participationId, seat]))),
})

const isCalledOff = ({ meetings }: PlanSnapshot): boolean => meetings[0]?.cancelled === true

/** Whether the plan as it stands says anything else than a frozen one. A meeting that stays cancelled has no news. */
export const differsFrom = (frozen: PlanSnapshot, current: PlanSnapshot): boolean =>
  !(isCalledOff(frozen) && isCalledOff(current)) && !isSame(contentOf(frozen), contentOf(planFormat.freeze(current)))

/** Whether a room that both plans use has another name or address now. That is no move: only pages and calendars follow it. */
export const hasRenamedRoom = (frozen: PlanSnapshot, current: PlanSnapshot): boolean =>
  !isCalledOff(current) &&
  planFormat.freeze(current).rooms.some((room) => frozen.rooms.some((old) => old.id === room.id && !isSame(old, room)))

/** The plan without these attendees, their leave and their seats. */
const withoutLeave = (plan: PlanSnapshot, awayIds: ReadonlySet<string>): PlanSnapshot => ({
  ...plan,
  meetings: plan.meetings.map((meeting) => ({
    ...meeting,
    attend: meeting.attend.filter((id) => !awayIds.has(id)),
    away: [],
  })),
  seating: plan.seating.map((chart) => ({
    ...chart,
    seats: chart.seats.filter(({ participationId }) => !awayIds.has(participationId)),
  })),
})

/** `differsFrom`, apart from new apologies, which are no news to anybody. */
export function differsBeyondLeave(frozen: PlanSnapshot, current: PlanSnapshot): boolean {
  const absences = current.meetings.flatMap(({ away = [] }) => away)
  const awayIds = new Set(absences.map(({ participationId }) => participationId))
  return differsFrom(withoutLeave(frozen, awayIds), withoutLeave(current, awayIds))
}
