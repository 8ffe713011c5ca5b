import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { TaskState } from "../rules/announced"
import { asAcceptedSteps } from "../rules/card-moves"
import { taskCardMoves } from "../schema/card-moves"
import { MARK_COLUMNS, NO_MARKS } from "../schema/marks"

const columnsOf = (table: string): Prisma.Sql => Prisma.raw(MARK_COLUMNS.map((name) => `${table}"${name}"`).join(", "))

export async function storeMarks(tx: Tx, tasks: readonly Pick<TaskState, "id" | "marks">[]): Promise<void> {
  if (tasks.length === 0) return
  const rows = JSON.stringify(tasks.map(({ id, marks }) => ({ ...marks, id })))
  await tx.$executeRaw`
    UPDATE "Task" task SET (${columnsOf("")}) = (${columnsOf("given.")})
    FROM jsonb_populate_recordset(NULL::"Task", ${rows}::jsonb) given WHERE task.id = given.id`
}

/** For deleted tasks that an undo brings back, which the job then sends anew. */
export const clearMarks = (tx: Tx, ids: readonly string[]): Promise<void> =>
  storeMarks(
    tx,
    ids.map((id) => ({ id, marks: NO_MARKS })),
  )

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
