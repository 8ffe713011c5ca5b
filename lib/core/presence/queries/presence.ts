import type { EventPart } from "@/lib/core/findings/rules/details"
import { db, type Tx } from "@/lib/platform/db"
import type { Presence } from "../rules/at-meeting"
import { barredAbsences } from "./bars"
import { withOtherSources } from "./sources"

const ON_RECORD = { OR: [{ endedAt: null }, { decision: "APPROVED" as const }] }

/**
 * Everything that keeps or has kept somebody away from a part of an event: leave, absence from the office, the dates of their place on
 * the list, mandate and death. `only`: of these participations. Callers check permissions: reasons are personal.
 */
export async function presenceOf(eventId: string, tx: Tx = db(), only?: readonly string[]): Promise<Presence> {
  const asked = { eventId, presence: { some: { noticeId: null, answer: { not: "ATTEND" as const }, ...ON_RECORD } } }
  const rows = await tx.presence.findMany({
    where: { participationId: only && { in: [...only] }, participation: asked, noticeId: null, ...ON_RECORD },
    orderBy: [{ saidAt: "asc" }, { id: "asc" }],
  })
  return withOtherSources(tx, only ? { participationIds: only } : { eventIds: [eventId] }, rows)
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
  const standing = rows.filter((row) => row.endedAt === null)
  const barred = standing.some(({ decision }) => decision === "APPROVED")
    ? await barredAbsences({ participationIds })
    : null
  const presence = await withOtherSources(
    db(),
    { participationIds },
    rows.map((row) => ({ ...row, bar: barred?.get(row.id)?.bar })),
  )
  const turns = new Map<string, number>()
  for (const { participationId, decidedAt, endedAt } of rows)
    if (decidedAt) turns.set(participationId, (turns.get(participationId) ?? 0) + (endedAt ? 2 : 1))
  return (participationId) => ({ presence, turns: turns.get(participationId) ?? 0 })
}

/** Like `presenceOf`, but also of those who only said that they come. */
export async function answersIn(eventId: string, tx: Tx = db()): Promise<Presence> {
  const rows = await tx.presence.findMany({
    where: { participation: { eventId }, noticeId: null, ...ON_RECORD },
    orderBy: [{ saidAt: "asc" }, { id: "asc" }],
  })
  return withOtherSources(tx, { eventIds: [eventId] }, rows)
}

export const installation = (tx: Tx, { event }: EventPart): Promise<Presence> => presenceOf(event.id, tx)
