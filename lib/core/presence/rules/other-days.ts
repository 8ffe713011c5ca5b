import type { Zone } from "@/lib/kernel/zoned"
import { countsAt, type Presence, presenceIndex, type Said } from "./at-meeting"
import { exclusionOf } from "./dated"
import { leaveSpan, type Occasion } from "./scope"

/** `ownMeetingIds`: the sessions that name the person, those that they have chosen, and the meals of the days on which they speak or chair. */
export type PlaceDays = {
  readonly id: string
  readonly zone: Zone
  readonly absentDays: readonly string[]
  readonly ownMeetingIds: readonly string[]
}

/** On a day on which somebody does not come they are on no list, which is no leave. */
export function otherDays(places: readonly PlaceDays[]): Said[] {
  const spans = new Map<string, ReturnType<typeof leaveSpan>>()
  return places.flatMap(({ id, zone, absentDays, ownMeetingIds }) =>
    absentDays.flatMap((day): Said[] => {
      const scope = spans.get(`${day} ${zone}`) ?? leaveSpan("day", day, zone)
      spans.set(`${day} ${zone}`, scope)
      return scope ? [{ ...exclusionOf(id, "unlisted"), scope, notAt: ownMeetingIds, isOtherDay: true }] : []
    }),
  )
}

/** Whether somebody misses a meeting only because they come on other days. */
export function comesOnOtherDays(presence: Presence, id: string, occasion: Occasion): boolean {
  const exclusions = presence.get(id)?.filter((entry) => entry.exclusion && countsAt(entry, occasion)) ?? []
  return exclusions.length > 0 && exclusions.every(({ isOtherDay }) => isOtherDay)
}

/** As if everybody came on all days. */
export const withoutOtherDays = (presence: Presence): Presence =>
  presenceIndex([...presence.values()].flat().filter(({ isOtherDay }) => !isOtherDay))
