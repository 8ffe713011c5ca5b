import { countLapsed, handMessages, roundsOf, stillWaits } from "@/lib/core/notices/queries/by-hand"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { isWaiting, linesOf, mattersOf, peopleIn } from "../rules/lines"
import type { HandLine, Matter } from "../schema"
import { isOfEvents, scopeOf } from "./scope"

/** So many rounds are shown in the record. */
const RECORDED_ROUNDS = 30

const waitingRounds = (tx: Tx, scope: Prisma.Sql, now: Date): Promise<string[]> =>
  roundsOf(tx, Prisma.sql`${stillWaits(now)} AND ${scope}`)

/** What waits in other rounds is read too, because it may replace a line of these. */
async function mattersIn(tx: Tx, scope: Prisma.Sql, rounds: readonly string[], now: Date): Promise<Matter[]> {
  if (rounds.length === 0) return []
  const messages = await handMessages(
    tx,
    Prisma.sql`(m.round = ANY(${rounds}) OR ${stillWaits(now)}) AND ${scope}`,
    now,
  )
  return mattersOf(
    messages.filter(({ round }) => rounds.includes(round)),
    linesOf(messages.filter(isWaiting)),
  )
}

/** 待通知: what the actor has to pass on, the most urgent first, and how many people that is. `eventId`: only of this event. */
export async function untoldFor(
  actor: Actor,
  now: Date,
  eventId?: string,
): Promise<{ matters: Matter[]; people: number }> {
  const own = await scopeOf(db(), actor)
  const scope = eventId ? Prisma.sql`${own} AND ${isOfEvents([eventId])}` : own
  const all = await mattersIn(db(), scope, await waitingRounds(db(), scope, now), now)
  const matters = all.filter(({ open }) => open.length > 0)
  return { matters, people: peopleIn(matters.flatMap(({ open }) => open)) }
}

/** The people of an event whom the actor has yet to tell about their tasks. */
export async function loadUntoldOwners(actor: Actor, now: Date, eventId: string): Promise<HandLine[]> {
  const scope = Prisma.sql`${await scopeOf(db(), actor)} AND e.id = ${eventId} AND m.kind = 'task'`
  return (await mattersIn(db(), scope, await waitingRounds(db(), scope, now), now)).flatMap(({ open }) => open)
}

/** One round, also when all of it is known. Null when it has nothing for this actor. */
export const matterFor = async (actor: Actor, round: string, now: Date, tx: Tx = db()): Promise<Matter | null> =>
  (await mattersIn(tx, await scopeOf(tx, actor), [round], now))[0] ?? null

async function latestRounds(scope: Prisma.Sql): Promise<string[]> {
  const rows = await db().$queryRaw<{ round: string }[]>`
    SELECT m.round FROM "HandMessage" m JOIN "Participation" place ON place.id = m."participationId"
    JOIN "Event" e ON e.id = place."eventId" JOIN "Person" person ON person.id = place."personId"
    WHERE e."archivedAt" IS NULL AND ${scope} GROUP BY m.round ORDER BY max(m."createdAt") DESC LIMIT ${RECORDED_ROUNDS}`
  return rows.map(({ round }) => round)
}

/** How many people of the latest rounds were never told. Null for somebody who has had nothing to pass on. */
export async function recordSummaryFor(actor: Actor, now: Date): Promise<{ lapsed: number } | null> {
  const scope = await scopeOf(db(), actor)
  const rounds = await latestRounds(scope)
  if (rounds.length === 0) return null
  return { lapsed: await countLapsed(db(), Prisma.sql`m.round = ANY(${rounds}) AND ${scope}`, now) }
}

/** Of the latest rounds, those with nobody left to tell, newest first. Rounds that are `knownOpen` are not read. */
export async function recordFor(actor: Actor, now: Date, knownOpen: readonly Matter[] = []): Promise<Matter[]> {
  const scope = await scopeOf(db(), actor)
  const rounds = (await latestRounds(scope)).filter((latest) => !knownOpen.some(({ round }) => round === latest))
  const matters = await mattersIn(db(), scope, rounds, now)
  return matters.filter(({ open }) => open.length === 0).sort((a, b) => +b.createdAt - +a.createdAt)
}
