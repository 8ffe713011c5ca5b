import type { Writing } from "@/lib/core/contracts/change"
import { unpublishedRecords } from "@/lib/workflows/late-change/queries/unpublished"
import type { Chart, PlanPair } from "../rules/compare"
import { movesChart } from "../rules/dependencies"
import { findLateSeats, withSeatsOf } from "../rules/late-seats"
import { type FollowUp, keyOf } from "../schema"
import type { Pending } from "./pending"

/**
 * The charts that are held back, with the seats of the late changes and returns that go out. `tangled`: the titles of those that
 * cannot be taken apart so, because a seat is not free in the published chart or a person who moves has been moved in the draft too.
 */
export async function loadLateCharts(
  { tx, event }: Writing,
  { pending, whole, heldKeys }: { pending: Pending; whole: PlanPair; heldKeys: ReadonlySet<string> },
  changeIds: readonly string[],
  followUps: readonly FollowUp[],
): Promise<{ charts: Chart[]; tangled: string[] }> {
  const found: { charts: Chart[]; tangled: string[] } = { charts: [], tangled: [] }
  if (heldKeys.size === 0) return found
  const records = (await unpublishedRecords(tx, event.id, changeIds)).map(({ record }) => record)
  const returns = pending.returns.filter(({ id }) => !heldKeys.has(keyOf("return", id)))
  const earlier = findLateSeats(
    pending.pair,
    pending.records.map(({ record }) => record),
    returns,
  )
  for (const [meetingId, ids] of findLateSeats(whole, records, returns)) {
    if (!heldKeys.has(keyOf("seats", meetingId))) continue
    const edited = movesChart(whole, meetingId)
      ? []
      : pending.pair.reseatedAt(meetingId).filter((id) => !earlier.get(meetingId)?.has(id))
    const cards = followUps
      .flatMap(({ seats }) => seats)
      .flatMap((line) => (line.meetingId === meetingId ? line.cards : []))
    const moved = new Set(
      cards.flatMap(({ participationId, from, to }) =>
        from && to && from.seatId !== to.seatId ? participationId : [],
      ),
    )
    const chart = withSeatsOf(whole, meetingId, ids)
    if (chart === null || edited.some((id) => moved.has(id)))
      found.tangled.push(whole.meetings.is.get(meetingId)?.title ?? "")
    else if (chart) found.charts.push(chart)
  }
  return found
}
