import type { EventSettings } from "@/lib/core/events/schema"
import type { SeatMove } from "../../schema"
import { lateChange } from "../../schema/change"
import { engineInput, type SeatingSituation } from "../situation"
import { seatsByGivenRank } from "../top-table"
import { seatAnywhere } from "./anywhere"
import { sortOut } from "./sort-out"

/** Free seats near their groups for the people who lack one in a seated session of an ordinary event. Nobody else moves. */
export function fillInMoves(situation: SeatingSituation, customs: EventSettings): SeatMove[] {
  const { meeting, hall, plan, roomHallId, attendIds } = situation
  if (!seatsByGivenRank(customs) || meeting.closed || !hall || !plan) return []
  if (plan.seats.length === 0 || plan.hallId !== roomHallId) return []
  const { seats, holds, reserves } = plan
  const shared = plan.hallFrom?.seats ?? []
  const at = new Map([...seats, ...shared].map(({ participationId, seatId }) => [participationId, seatId]))
  const waiting = attendIds.filter((id) => !at.has(id))
  if (waiting.length === 0) return []
  const input = { ...engineInput(situation, hall.geometry, customs, plan.settings), seats, holds, reserves }
  seatAnywhere({ ...sortOut(input, lateChange.parse({})), waiting }, at)
  return waiting.flatMap((participationId): SeatMove[] => {
    const to = at.get(participationId)
    return to ? [{ participationId, from: null, to, reason: { code: "late_change" } }] : []
  })
}

/** The seated sessions that have a free seat for somebody who lacks one. Those that follow another's hall come last. */
export const sessionsToFillIn = (situations: readonly SeatingSituation[], customs: EventSettings): SeatingSituation[] =>
  situations
    .filter((situation) => fillInMoves(situation, customs).length > 0)
    .sort((a, b) => (a.plan?.hallFrom ? 1 : 0) - (b.plan?.hallFrom ? 1 : 0))
