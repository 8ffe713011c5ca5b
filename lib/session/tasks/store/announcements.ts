import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { TaskState } from "../rules/announced"
import { ANNOUNCEMENT_COLUMNS, NOTHING_ANNOUNCED } from "../schema/announcement"

const columnsOf = (table: string): Prisma.Sql =>
  Prisma.raw(ANNOUNCEMENT_COLUMNS.map((name) => `${table}"${name}"`).join(", "))

/** Stores what the owners and helpers of these tasks know. */
export async function storeAnnouncements(
  tx: Tx,
  tasks: readonly Pick<TaskState, "id" | "announced" | "announcedHelperIds">[],
  now: Date | null,
): Promise<void> {
  if (tasks.length === 0) return
  const rows = JSON.stringify(tasks.map(({ id, announced }) => ({ ...announced, id })))
  const helpers = JSON.stringify(Object.fromEntries(tasks.map((task) => [task.id, task.announcedHelperIds])))
  await tx.$executeRaw`
    WITH helpers AS (
      UPDATE "TaskHelper" SET "announcedAt" = CASE WHEN value ? "participationId" THEN coalesce("announcedAt", ${now}::timestamptz) END
      FROM jsonb_each(${helpers}::jsonb) WHERE "taskId" = key)
    UPDATE "Task" task SET (${columnsOf("")}) = (${columnsOf("given.")})
    FROM jsonb_populate_recordset(NULL::"Task", ${rows}::jsonb) given WHERE task.id = given.id`
}

/** For deleted tasks that an undo brings back, which the job then announces anew. */
export const forgetAnnouncements = (tx: Tx, ids: readonly string[]): Promise<void> =>
  storeAnnouncements(
    tx,
    ids.map((id) => ({ id, announced: NOTHING_ANNOUNCED, announcedHelperIds: [] })),
    null,
  )
