import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { noLongerWaiting, type RoomTime } from "../rules/waiting"

const select = { id: true, subjectId: true, from: true, to: true } as const
const timeOf = (row: { id: string; subjectId: string; from: Date; to: Date }): RoomTime & { id: string } => ({
  id: row.id,
  roomId: row.subjectId,
  from: toMinutes(row.from),
  to: toMinutes(row.to),
})

/**
 * Gives the rooms to contested holds where they are free now, oldest first, whatever their cause. The rooms must be
 * locked. Runs a single statement when nothing waits.
 */
export async function settleWaiting(tx: Tx, roomIds: ReadonlySet<string>): Promise<void> {
  const rooms = { subjectKind: "ROOM", subjectId: { in: [...roomIds] } }
  const waiting = (
    await tx.occupancy.findMany({
      where: { ...rooms, exclusive: false },
      select,
      orderBy: [{ createdAt: "asc" }, { from: "asc" }, { id: "asc" }],
    })
  ).map(timeOf)
  if (waiting.length === 0) return
  const from = fromMinutes(Math.min(...waiting.map((hold) => hold.from)))
  const to = fromMinutes(Math.max(...waiting.map((hold) => hold.to)))
  const standing = await tx.occupancy.findMany({
    where: { ...rooms, exclusive: true, from: { lt: to }, to: { gt: from } },
    select,
  })
  const settled = noLongerWaiting(waiting, standing.map(timeOf))
  if (settled.length > 0)
    await tx.occupancy.updateMany({ where: { id: { in: settled.map(({ id }) => id) } }, data: { exclusive: true } })
}
