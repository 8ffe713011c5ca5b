import { z } from "zod"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { asAcceptedSteps, type CardTaskHistory, isAcceptedMove, netCardMoves } from "../rules/card-moves"

const recorded = z.object({
  _cards: z.array(
    z.object({ card: z.string(), from: z.string().nullable(), to: z.string().nullable(), part: z.number().optional() }),
  ),
})

/** As `loadCardTaskHistory`, but with every move that changes have asked of a task, in their order. */
export async function loadCardTaskSteps(eventId: string, tx: Tx): Promise<CardTaskHistory[]> {
  const tasks = await tx.task.findMany({
    where: { eventId, oneOff: true, area: "cards" },
    select: { id: true, status: true, doneBy: true },
  })
  const entries = await tx.auditEntry.findMany({
    where: {
      subjectKind: "task",
      subjectId: { in: tasks.map(({ id }) => id) },
      action: { in: ["task.create", "task.update", "task.accept", "task.reopen"] },
    },
    select: { subjectId: true, action: true, after: true },
    orderBy: { id: "asc" },
  })
  const untouched = new Set(
    tasks.filter(({ status, doneBy }) => status === "OPEN" || doneBy === THE_PROGRAM.name).map(({ id }) => id),
  )
  const steps = new Map<string, CardTaskHistory["moves"]>()
  for (const { subjectId, action, after } of entries) {
    if (action === "task.accept" || action === "task.reopen")
      steps.set(subjectId, asAcceptedSteps(steps.get(subjectId) ?? []))
    const moves = recorded.safeParse(after).data?._cards
    if (moves || action === "task.create") steps.set(subjectId, moves ?? [])
  }
  return [...steps].map(([id, own]) => {
    const moves = untouched.has(id) ? own : asAcceptedSteps(own)
    return { id, isUntouched: !moves.some(isAcceptedMove), moves }
  })
}

/** The automatic tasks to move name cards, oldest first, with the net moves that their audit entries record. Callers check permissions. */
export const loadCardTaskHistory = async (eventId: string, tx: Tx): Promise<CardTaskHistory[]> =>
  (await loadCardTaskSteps(eventId, tx)).map((task) => ({ ...task, moves: netCardMoves(task.moves) }))
