import { groupedBy } from "@/lib/kernel/grouped"
import { enumerated } from "@/lib/kernel/listed"
import { db, type Tx } from "@/lib/platform/db"
import type { WaitingBuses } from "../schema"

/** The buses that wait for the end of a meeting, by their departure. Callers check permissions. */
export async function busesAfter(meetingId: string, tx: Tx = db()): Promise<WaitingBuses[]> {
  const runs = await tx.busRun.findMany({
    where: { meetingId, after: { not: null } },
    select: { after: true, bus: { select: { name: true, leaderId: true } } },
    orderBy: [{ after: "asc" }, { busId: "asc" }],
  })
  return [...groupedBy(runs, ({ after }) => after ?? 0)].map(([after, together]) => ({
    after,
    title: enumerated(together.map(({ bus }) => bus.name)),
    leaderIds: together.flatMap(({ bus }) => bus.leaderId ?? []),
  }))
}
