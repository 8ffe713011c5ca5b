import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import { asAcceptedSteps } from "../rules/card-moves"
import { taskCardMoves } from "../schema/card-moves"

/** Records that the published moves of name cards in these tasks have reached their owners. */
export async function markCardMovesAccepted(tx: Tx, ids: readonly string[]): Promise<void> {
  const tasks = await tx.task.findMany({
    where: { id: { in: [...ids] }, cardMoves: { not: Prisma.DbNull } },
    select: { id: true, cardMoves: true },
  })
  for (const { id, cardMoves } of tasks)
    await tx.task.update({ where: { id }, data: { cardMoves: asAcceptedSteps(taskCardMoves.parse(cardMoves)) } })
}

/** Records that a finished task is open again. It no longer finishes by itself, and its cards may have been moved. */
export async function markReopened(tx: Tx, id: string): Promise<void> {
  await tx.task.update({ where: { id }, data: { wasReopened: true } })
  await markCardMovesAccepted(tx, [id])
}
