import { z } from "zod"
import { groupedBy } from "@/lib/kernel/grouped"
import { db } from "@/lib/platform/db"
import { BOARDING_MARKS, type BoardingMark, type Ride } from "../schema"

const markOf = z.enum(BOARDING_MARKS)

/** The leaders' marks on these rides, by rider. Callers check permissions. */
export async function marksOn(rides: readonly Ride[]): Promise<(ride: Ride) => Record<string, BoardingMark>> {
  const rows = await db().boarding.findMany({
    where: { runId: { in: rides.map(({ run }) => run.id) } },
    select: { runId: true, leg: true, participationId: true, mark: true },
  })
  const byRide = groupedBy(rows, ({ runId, leg }) => `${runId} ${leg}`)
  return ({ key }) =>
    Object.fromEntries(
      (byRide.get(key) ?? []).map(({ participationId, mark }) => [participationId, markOf.parse(mark)]),
    )
}
