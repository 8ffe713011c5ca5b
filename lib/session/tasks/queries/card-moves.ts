import { Prisma } from "@/lib/generated/prisma/client"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import {
  asAcceptedSteps,
  type CardTaskHistory,
  isAcceptedMove,
  isPublishedMove,
  netCardMoves,
} from "../rules/card-moves"
import { taskCardMoves } from "../schema/card-moves"

/** Every move that changes have asked of the automatic tasks, oldest task first. */
export async function loadCardTaskSteps(eventId: string, tx: Tx): Promise<CardTaskHistory[]> {
  const tasks = await tx.task.findMany({
    where: { eventId, area: "cards", cardMoves: { not: Prisma.DbNull } },
    select: { id: true, status: true, doneBy: true, cardMoves: true },
    orderBy: { id: "asc" },
  })
  return tasks.map(({ id, status, doneBy, cardMoves }) => {
    const steps = taskCardMoves.parse(cardMoves)
    const moves = status === "OPEN" || doneBy === THE_PROGRAM.name ? steps : asAcceptedSteps(steps)
    return { id, isUntouched: !moves.some(isAcceptedMove), moves }
  })
}

/**
 * Those of these tasks whose present list may have reached somebody: by hand, in a copied text, in a sent message or on a page.
 * Nothing records what an account has seen, so its holder may know any list.
 */
async function loadReachedIds(eventId: string, ids: readonly string[], tx: Tx): Promise<Set<string>> {
  if (ids.length === 0) return new Set()
  const rows = await tx.$queryRaw<{ id: string }[]>`
    SELECT task.id FROM "Task" task LEFT JOIN "Participation" owner ON owner.id = task."ownerId"
    WHERE task.id = ANY(${ids}) AND (EXISTS (SELECT FROM "User" WHERE "personId" = owner."personId")
      OR EXISTS (SELECT FROM "PersonalLink" WHERE "participationId" = owner.id AND "lastOpenedAt" >= task."assignedAt")
      OR EXISTS (
        SELECT FROM "Participation" reader JOIN "HeardFact" fact ON fact."participationId" = reader.id,
          LATERAL (SELECT CASE WHEN reader.id = owner.id THEN task."assignedAt" ELSE '-infinity' END AS at) given
        WHERE reader."eventId" = ${eventId} AND fact.part = 'tasks' AND fact.key = task.id AND (
          fact."toldAt" IS NULL AND fact."copiedFor" <> '{}' OR fact.how <> 'joined' AND fact."toldAt" >= given.at
          OR EXISTS (SELECT FROM "HandMessage" WHERE "participationId" = reader.id AND round = fact.round AND "toldAt" >= given.at)
          OR EXISTS (SELECT FROM "OutboxMessage" WHERE round = fact.round AND payload->>'pageOf' = reader.id AND "sentAt" >= given.at))))`
  return new Set(rows.map(({ id }) => id))
}

/** `loadCardTaskSteps`, in which a list that has reached its owner counts as accepted. Callers check permissions. */
export async function loadReachedCardSteps(eventId: string, tx: Tx): Promise<CardTaskHistory[]> {
  const tasks = await loadCardTaskSteps(eventId, tx)
  const unsure = tasks.filter(({ moves }) => moves.some((move) => isPublishedMove(move) && !isAcceptedMove(move)))
  const reached = await loadReachedIds(
    eventId,
    unsure.map(({ id }) => id),
    tx,
  )
  return tasks.map((task) =>
    reached.has(task.id) ? { ...task, isUntouched: false, moves: asAcceptedSteps(task.moves) } : task,
  )
}

/** The automatic tasks to move name cards, oldest first, with their net moves. Callers check permissions. */
export const loadCardTaskHistory = async (eventId: string, tx: Tx): Promise<CardTaskHistory[]> =>
  (await loadReachedCardSteps(eventId, tx)).map((task) => ({ ...task, moves: netCardMoves(task.moves) }))
