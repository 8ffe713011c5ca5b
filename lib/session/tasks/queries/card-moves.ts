import { z } from "zod"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import type { CardTaskHistory } from "../rules/card-moves"

const created = z.object({
  _cards: z.array(z.object({ card: z.string(), from: z.string().nullable(), to: z.string().nullable() })),
})

/** The automatic tasks to move name cards, oldest first, with the moves that their audit entries record. Callers check permissions. */
export async function loadCardTaskHistory(eventId: string, tx: Tx): Promise<CardTaskHistory[]> {
  const tasks = await tx.task.findMany({
    where: { eventId, oneOff: true, area: "cards" },
    select: { id: true, status: true, doneBy: true },
  })
  const entries = await tx.auditEntry.findMany({
    where: {
      subjectKind: "task",
      subjectId: { in: tasks.map(({ id }) => id) },
      action: { in: ["task.create", "task.reopen"] },
    },
    select: { subjectId: true, action: true, after: true },
    orderBy: { id: "asc" },
  })
  const untouched = new Set(
    tasks.filter(({ status, doneBy }) => status === "OPEN" || doneBy === THE_PROGRAM.name).map(({ id }) => id),
  )
  for (const { subjectId, action } of entries) if (action === "task.reopen") untouched.delete(subjectId)
  return entries
    .filter(({ action }) => action === "task.create")
    .map(({ subjectId: id, after }) => ({
      id,
      isUntouched: untouched.has(id),
      moves: created.safeParse(after).data?._cards ?? [],
    }))
}
