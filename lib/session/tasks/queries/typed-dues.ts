import { z } from "zod"
import type { Tx } from "@/lib/platform/db"
import { type TypedDue, typedDue } from "../schema"

const created = z.object({ _typed: typedDue })

/** How the deadlines of an event's tasks were first given, by task id. Tasks from templates and files have none. Callers check permissions. */
export async function typedDuesOf(eventId: string, tx: Tx): Promise<Map<string, TypedDue>> {
  const entries = await tx.auditEntry.findMany({
    where: { eventId, action: "task.create" },
    select: { subjectId: true, after: true },
  })
  return new Map(
    entries.flatMap(({ subjectId, after }): [string, TypedDue][] => {
      const read = created.safeParse(after)
      return read.success ? [[subjectId, read.data._typed]] : []
    }),
  )
}
