import { peopleNamed } from "@/lib/workflows/late-change/rules/record"
import { isOfTimeOrRoom } from "@/lib/workflows/late-change/schema"
import type { ChangeRecord } from "@/lib/workflows/late-change/schema/record"
import type { Chart, PlanPair } from "./compare"

// A dropout must not wait for other work on the same chart, nor publish it. So the seats of a late change can go out without the rest.

/** By the id of each meeting, the people whose seats these late changes may have given, moved or taken away. */
export function findLateSeats(records: readonly ChangeRecord[]): Map<string, Set<string>> {
  const seats = new Map<string, Set<string>>()
  for (const record of records.filter(({ what }) => what !== "details" && !isOfTimeOrRoom(what)))
    for (const { meetingId } of record.meetings)
      seats.set(meetingId, new Set([...(seats.get(meetingId) ?? []), ...peopleNamed(record)]))
  return seats
}

/**
 * The published chart with these people as they sit in the draft. Null when one of their seats is somebody else's there. From a chart
 * in another hall it takes only who has no seat.
 */
export function withSeatsOf(
  { charts }: PlanPair,
  meetingId: string,
  ids: ReadonlySet<string>,
): Chart | null | undefined {
  const was = charts.was.get(meetingId)
  const is = charts.is.get(meetingId)
  if (!was || !is) return was
  const drafted = is.seats.filter(({ participationId }) => ids.has(participationId))
  if (was.hallId !== is.hallId) {
    const seated = new Set(drafted.map(({ participationId }) => participationId))
    return { ...was, seats: was.seats.filter(({ participationId: id }) => !ids.has(id) || seated.has(id)) }
  }
  const others = was.seats.filter(({ participationId }) => !ids.has(participationId))
  const taken = new Set(others.map(({ seatId }) => seatId))
  return drafted.some(({ seatId }) => taken.has(seatId)) ? null : { ...was, seats: [...others, ...drafted] }
}
