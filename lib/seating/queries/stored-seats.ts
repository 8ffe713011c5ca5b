import type { Tx } from "@/lib/platform/db"
import { type SeatingSeat, seatReason } from "../schema"

type Row = { planId: string; seats: [seatId: string, participationId: string, locked: boolean, reason: unknown][] }

/**
 * Who sits where in these plans: plan id → seats in the order of their ids. Plans without any are missing. Callers check
 * permissions. One value for each plan, because the client takes several times as long for thousands of rows.
 */
export async function storedSeats(tx: Tx, planIds: readonly string[]): Promise<Map<string, SeatingSeat[]>> {
  if (planIds.length === 0) return new Map()
  const rows = await tx.$queryRaw<Row[]>`
    SELECT "planId", json_agg(json_build_array("seatId", "participationId", locked, reason) ORDER BY "seatId") AS seats
    FROM "SeatAssignment" WHERE "planId" = ANY(${[...planIds]}) GROUP BY "planId"`
  return new Map(rows.map(({ planId, seats }) => [planId, seats.map(seatOf)]))
}

const seatOf = ([seatId, participationId, locked, reason]: Row["seats"][number]): SeatingSeat => ({
  seatId,
  participationId,
  locked,
  reason: reason === null ? null : (seatReason.safeParse(reason).data ?? null),
})
