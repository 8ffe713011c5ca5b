import { db, type Tx } from "@/lib/platform/db"
import { type Presence, presenceIndex } from "../rules/at-meeting"
import { WHOLE_EVENT } from "../rules/scope"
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
 * `presenceOf` for registers and minutes: a leave from the whole event that has ended still holds for the meetings that closed
 * while it stood.
 */
export async function presenceOnRecord(eventId: string, tx: Tx = db()): Promise<Presence> {
  const presence = await presenceOf(eventId, tx)
  const ended = await tx.presence.findMany({
    where: { participation: { eventId }, ...WHOLE_EVENT, noticeId: null, decision: "APPROVED", endedAt: { not: null } },
  })
  if (ended.length === 0) return presence
  const closed = await tx.meetingState.findMany({ where: { eventId, phase: "closed" } })
  const rows = ended.flatMap((row) =>
    closed
      .filter(({ since }) => row.saidAt <= since && Number(since) < Number(row.endedAt))
      .map(({ meetingId }) => ({ ...row, meetingId })),
  )
  return presenceIndex([...presenceOfRows(rows).values(), ...presence.values()].flat())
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
