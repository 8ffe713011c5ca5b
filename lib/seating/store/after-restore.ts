import { z } from "zod"
import { deletedFrom } from "@/lib/core/undo-steps/schema/removed"
import type { AfterRestore } from "@/lib/core/undo-steps/store/turn"
import { lostSeats } from "@/lib/core/venues/rules/lost-seats"
import { layoutOfPlan } from "@/lib/core/venues/rules/stored"
import { groupedBy } from "@/lib/kernel/grouped"

const keptSeats = z.array(z.object({ id: z.string(), planId: z.string(), seatId: z.string() }))

/** Nobody comes back to a seat that the hall has lost since. Open editors of the plans learn of the others. */
export const afterRestore: AfterRestore = async (tx, restored) => {
  const byPlan = groupedBy(keptSeats.parse(deletedFrom(restored, "SeatAssignment")), ({ planId }) => planId)
  if (byPlan.size === 0) return
  const where = { id: { in: [...byPlan.keys()] } }
  const plans = await tx.seatingPlan.findMany({
    where,
    select: { id: true, layout: true, hall: { select: { description: true } } },
  })
  const lost = plans.flatMap(({ id, ...plan }) => {
    const description = layoutOfPlan(plan)
    return lostSeats(description, description, byPlan.get(id) ?? [])
  })
  await tx.seatAssignment.deleteMany({ where: { id: { in: lost.map(({ id }) => id) } } })
  await tx.seatingPlan.updateMany({ where, data: { revision: { increment: 1 } } })
}
