import { db, type Tx } from "@/lib/platform/db"
import type { Presence } from "../rules/at-meeting"
import { presenceOfRows } from "../rules/stored"

/**
 * What holds of the coming of everybody in an event who asked for leave or a substitute, for any part of it. Callers
 * check permissions: reasons are personal.
 */
export async function presenceOf(eventId: string, tx: Tx = db()): Promise<Presence> {
  const asked = { eventId, presence: { some: { endedAt: null, noticeId: null, answer: { not: "ATTEND" as const } } } }
  const rows = await tx.presence.findMany({
    where: { participation: asked, endedAt: null, noticeId: null },
    orderBy: [{ saidAt: "asc" }, { id: "asc" }],
  })
  return presenceOfRows(rows)
}

/**
 * What holds of the coming of these people. `turns`: how often an absence of each has been decided on or has ended, which
 * only grows.
 */
export async function presenceOfPeople(
  participationIds: readonly string[],
): Promise<(participationId: string) => { presence: Presence; turns: number }> {
  const rows = await db().presence.findMany({
    where: { participationId: { in: [...participationIds] }, noticeId: null },
    orderBy: [{ saidAt: "asc" }, { id: "asc" }],
  })
  const presence = presenceOfRows(rows.filter((row) => row.endedAt === null))
  const turns = new Map<string, number>()
  for (const { participationId, decidedAt, endedAt } of rows)
    if (decidedAt) turns.set(participationId, (turns.get(participationId) ?? 0) + (endedAt ? 2 : 1))
  return (participationId) => ({ presence, turns: turns.get(participationId) ?? 0 })
}

/** Like `presenceOf`, but also of those who only said that they come. */
export async function answersIn(eventId: string, tx: Tx = db()): Promise<Presence> {
  const rows = await tx.presence.findMany({
    where: { participation: { eventId }, endedAt: null, noticeId: null },
    orderBy: [{ saidAt: "asc" }, { id: "asc" }],
  })
  return presenceOfRows(rows)
}
