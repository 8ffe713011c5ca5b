import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { storedHall } from "@/lib/core/venues/rules/stored"
import type { HallDescription } from "@/lib/core/venues/schema"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"

/** The layout that a plan has with this value in its column: null means the room's. */
export const loadLayout = async (tx: Tx, hallId: string, layout: HallDescription | null): Promise<HallDescription> =>
  layout ?? storedHall((await tx.hall.findUniqueOrThrow({ where: { id: hallId } })).description)

/**
 * Stores the layout of a plan and of the open sessions that share its seats. In those, people lose the seats that are gone.
 * The caller unseats the people of the plan itself.
 */
export async function writeLayout(
  tx: Tx,
  { id, hallId }: { readonly id: string; readonly hallId: string },
  layout: HallDescription | null,
): Promise<void> {
  const data = { layout: layout ?? Prisma.DbNull }
  await tx.seatingPlan.update({ where: { id }, data })
  const open = await tx.$queryRaw<{ id: string }[]>`
    SELECT p.id FROM "SeatingPlan" p LEFT JOIN "MeetingState" s USING ("meetingId")
    WHERE p."hallFromId" = ${id} AND s.phase IS DISTINCT FROM 'closed'`
  if (open.length === 0) return
  const planIds = open.map((follower) => follower.id)
  const seatIds = hallGeometry(await loadLayout(tx, hallId, layout)).seats.map((seat) => seat.id)
  await tx.seatingPlan.updateMany({ where: { id: { in: planIds } }, data: { ...data, revision: { increment: 1 } } })
  await tx.seatAssignment.deleteMany({ where: { planId: { in: planIds }, seatId: { notIn: seatIds } } })
}
