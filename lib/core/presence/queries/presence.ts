import { isSmallMeeting } from "@/lib/core/events/schema"
import { db, type Tx } from "@/lib/platform/db"
import type { Presence } from "../rules/at-meeting"
import { presenceOfRows } from "../rules/stored"
import { barredAbsences } from "./bars"

/** What follows from these answers, beside the closed meetings of their events. Those are read only if somebody is away. */
async function besideClosed(tx: Tx, rows: Parameters<typeof presenceOfRows>[0]): Promise<Presence> {
  const ids = rows.filter(({ answer }) => answer !== "ATTEND").map(({ participationId }) => participationId)
  const where = { phase: "closed", event: { participations: { some: { id: { in: ids } } } } }
  const include = { event: { select: { kind: true } } }
  const states = ids.length > 0 ? await tx.meetingState.findMany({ where, include }) : []
  const closes = states.map((state) => ({ ...state, isSmall: isSmallMeeting(state.event) }))
  return presenceOfRows(rows, closes)
}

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
  return besideClosed(tx, rows)
}

const ON_RECORD = { OR: [{ endedAt: null }, { decision: "APPROVED" as const }] }

/** `presenceOf` for registers and minutes: a leave that has ended still holds for the meetings that closed while it stood. */
export async function presenceOnRecord(eventId: string, tx: Tx = db()): Promise<Presence> {
  const asked = { eventId, presence: { some: { noticeId: null, answer: { not: "ATTEND" as const }, ...ON_RECORD } } }
  const rows = await tx.presence.findMany({
    where: { participation: asked, noticeId: null, ...ON_RECORD },
    orderBy: [{ saidAt: "asc" }, { id: "asc" }],
  })
  return besideClosed(tx, rows)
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
  const presence = await besideClosed(
    db(),
    standing.map((row) => ({ ...row, bar: barred?.get(row.id)?.bar })),
  )
  const turns = new Map<string, number>()
  for (const { participationId, decidedAt, endedAt } of rows)
    if (decidedAt) turns.set(participationId, (turns.get(participationId) ?? 0) + (endedAt ? 2 : 1))
  return (participationId) => ({ presence, turns: turns.get(participationId) ?? 0 })
}

/** Like `presenceOnRecord`, but also of those who only said that they come. */
export async function answersIn(eventId: string, tx: Tx = db()): Promise<Presence> {
  const rows = await tx.presence.findMany({
    where: { participation: { eventId }, noticeId: null, ...ON_RECORD },
    orderBy: [{ saidAt: "asc" }, { id: "asc" }],
  })
  return besideClosed(tx, rows)
}
