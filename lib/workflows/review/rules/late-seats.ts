import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { isSame } from "@/lib/kernel/same"
import { hallOfChart } from "@/lib/session/itineraries/rules/chart-hall"
import { peopleNamed } from "@/lib/workflows/late-change/rules/record"
import { isOfTimeOrRoom } from "@/lib/workflows/late-change/schema"
import type { ChangeRecord } from "@/lib/workflows/late-change/schema/record"
import type { OpenAnswer } from "./answers"
import type { Chart, PlanPair } from "./compare"

// A dropout must not wait for other work on the same chart, nor publish it. So the seats of a late change can go out without the rest.

/** The person, whoever they have displaced from a published seat, whoever that one has displaced, and so on. */
function withDisplaced({ charts }: PlanPair, meetingId: string, id: string): Set<string> {
  const was = charts.was.get(meetingId)
  const is = charts.is.get(meetingId)
  const ids = new Set([id])
  for (const who of was?.hallId === is?.hallId ? ids : []) {
    const seat = is?.seats.find(({ participationId }) => participationId === who)
    const displaced = seat && was?.seats.find(({ seatId }) => seatId === seat.seatId)
    if (displaced) ids.add(displaced.participationId)
  }
  return ids
}

/** By the id of each meeting, the people whose seats these late changes and returns may have given, moved or taken away. */
export function findLateSeats(
  pair: PlanPair,
  records: readonly ChangeRecord[],
  returns: readonly OpenAnswer[],
): Map<string, Set<string>> {
  const seats = new Map<string, Set<string>>()
  const add = (meetingId: string, ids: Iterable<string>): unknown =>
    seats.set(meetingId, new Set([...(seats.get(meetingId) ?? []), ...ids]))
  for (const record of records.filter(({ what }) => what !== "details" && !isOfTimeOrRoom(what)))
    for (const { meetingId } of record.meetings) {
      // A chart that shares another's hall has no cards of its own.
      const own = record.seats.filter((line) => line.meetingId === meetingId)
      add(meetingId, peopleNamed(own.length > 0 ? { ...record, seats: own } : record))
    }
  for (const { id, meetingIds } of returns)
    for (const meetingId of meetingIds) add(meetingId, withDisplaced(pair, meetingId, id))
  return seats
}

function isDrawn({ seatId, row, label }: Chart["seats"][number], hall: ReturnType<typeof hallOfChart>): boolean {
  const seat = hall && hallGeometry(hall.description).seats.find(({ id }) => id === seatId)
  return seat?.rowLabel === row && seat.label === label
}

/**
 * The published chart with these people as they sit in the draft. Null when one of their seats is somebody else's there. From a chart
 * in another hall it takes only who has no seat.
 */
export function withSeatsOf(
  { charts, was: published }: PlanPair,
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
  // A chair that was added or renumbered since is not on the published drawing.
  if (!isSame(was.layout, is.layout) && !drafted.every((seat) => isDrawn(seat, hallOfChart(published, was))))
    return null
  const others = was.seats.filter(({ participationId }) => !ids.has(participationId))
  const taken = new Set(others.map(({ seatId }) => seatId))
  return drafted.some(({ seatId }) => taken.has(seatId)) ? null : { ...was, seats: [...others, ...drafted] }
}
