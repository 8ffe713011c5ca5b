import { countLapsed, handMessages, stillWaits, waitingRounds } from "@/lib/core/notices/queries/by-hand"
import { noticeRound } from "@/lib/core/notices/rules/mail-key"
import type { HandMessage } from "@/lib/core/notices/schema/by-hand"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { isKnown, isWaiting, mattersOf, peopleIn, subjectKey } from "../rules/lines"
import { messagesOf } from "../rules/settle"
import type { HandLine, Matter } from "../schema"
import { loadLines } from "./lines"
import { isOfEvents, scopeOf } from "./scope"

/** So many rounds are shown in the record. */
const RECORDED_ROUNDS = 30

/**
 * A version of a small meeting has a round each for those who join, stay and leave. The people of a round that is all told still
 * belong to the matter while another round waits.
 */
async function withToldRounds(tx: Tx, scope: Prisma.Sql, matters: Matter[], now: Date): Promise<Matter[]> {
  const isOfPlan = ({ open }: Matter): boolean => open.some(({ news, subject }) => news && subject === "plan")
  const rounds = [
    ...new Set(
      matters
        .filter(isOfPlan)
        .flatMap(messagesOf)
        .map(({ round }) => round),
    ),
  ]
  if (rounds.length === 0) return matters
  const noticeIds = rounds.map((round) => round.split(":")[1] ?? "")
  const others = await tx.$queryRaw<{ id: string }[]>`
    SELECT other.id FROM "Notice" own JOIN "Notice" other USING ("eventId", "versionId")
    WHERE own.id = ANY(${noticeIds}) AND other.id <> ALL(${noticeIds})`
  if (others.length === 0) return matters
  const which = Prisma.sql`m.round = ANY(${others.map(({ id }) => noticeRound(id))}) AND ${scope}`
  const messages = await handMessages(tx, which, now)
  const known = new Map(messages.filter(isKnown).map((message) => [message.participationId, message]))
  return matters.map((matter) => {
    if (!isOfPlan(matter)) return matter
    const shown = new Set(messagesOf(matter).map(({ participationId }) => participationId))
    const missing = [...known.values()].filter(
      ({ eventId, participationId }) => eventId === matter.eventId && !shown.has(participationId),
    )
    return { ...matter, rest: [...matter.rest, ...missing] }
  })
}

/** The matters of these rounds. All else that waits in their events is read too, because it may join or replace their lines. */
async function mattersIn(tx: Tx, scope: Prisma.Sql, rounds: readonly string[], now: Date): Promise<Matter[]> {
  if (rounds.length === 0) return []
  const related = Prisma.sql`e.id IN (SELECT "eventId" FROM "HandMessage" asked
    JOIN "Participation" reader ON reader.id = asked."participationId" WHERE asked.round = ANY(${rounds}))`
  const messages = await handMessages(
    tx,
    Prisma.sql`(m.round = ANY(${rounds}) OR ${related} AND ${stillWaits(now)}) AND ${scope}`,
    now,
  )
  const isAsked = ({ round }: HandMessage): boolean => rounds.includes(round)
  const matters = mattersOf(messages, await loadLines(tx, messages.filter(isWaiting), now)).filter(
    ({ open, rest }) =>
      rest.some(isAsked) ||
      open.some(
        (line) => isAsked(line) || (line.news && line.messages.some((own) => own.words.isDerived && isAsked(own))),
      ),
  )
  return withToldRounds(tx, scope, matters, now)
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

/** The kinds of the rounds that tell of tasks and of shifts. */
const ROUNDS_OF_WORK = { tasks: "task", shifts: "shifts" } as const

/** The people of an event whom the actor has yet to tell about their tasks, or their shifts. */
export async function loadUntoldOwners(
  actor: Actor,
  now: Date,
  eventId: string,
  part: keyof typeof ROUNDS_OF_WORK = "tasks",
): Promise<HandLine[]> {
  const scope = Prisma.sql`${await scopeOf(db(), actor)} AND e.id = ${eventId}`
  const rounds = await waitingRounds(db(), Prisma.sql`${scope} AND m.kind = ${ROUNDS_OF_WORK[part]}`, now)
  return (await mattersIn(db(), scope, rounds, now))
    .flatMap(({ open }) => open)
    .filter(({ news, kind }) =>
      news ? news.lines.some(({ factId }) => factId.startsWith(`${part} `)) : kind === ROUNDS_OF_WORK[part],
    )
}

/** One round, also when all of it is known. Null when it has nothing for this actor. */
export async function matterFor(actor: Actor, round: string, now: Date, tx: Tx = db()): Promise<Matter | null> {
  const scope = await scopeOf(tx, actor)
  const [matter = null] = await mattersIn(tx, scope, [round], now)
  const [line, ...others] = matter ? [...matter.open, ...matter.rest] : []
  const rounds = new Set(matter?.open[0]?.messages.map((message) => message.round))
  if (!line || others.length > 0 || rounds.size < 2) return matter
  // The list offers a group's text for one person if their earlier rounds had other readers.
  const withEarlier = await mattersIn(tx, scope, [...rounds], now)
  return withEarlier.find(({ open }) => open.some(({ key }) => key === line.key)) ?? matter
}

/** What still waits about the subject of a round that is all told, or else that `matter` itself. */
export async function loadWaitingBeside(actor: Actor, matter: Matter, now: Date, tx: Tx = db()): Promise<Matter> {
  const derived = matter.rest.find(({ words }) => words.isDerived)
  if (matter.open.length > 0 || !derived) return matter
  const scope = Prisma.sql`${await scopeOf(tx, actor)} AND ${isOfEvents([matter.eventId])}`
  const matters = await mattersIn(tx, scope, await waitingRounds(tx, scope, now), now)
  return matters.find(({ open: [line] }) => line?.news && subjectKey(line) === subjectKey(derived)) ?? matter
}

/**
 * The matter of a button on a page that showed `round`. A page names a matter by its newest round, whose few people may have been
 * told since. The newest earlier round that still waits then takes its place. A later one never does, as the page did not show it.
 */
export async function loadShownMatter(
  tx: Tx,
  actor: Actor,
  round: string,
  now: Date,
): Promise<{ matter: Matter; round: string } | null> {
  const matter = await matterFor(actor, round, now, tx)
  if (!matter) return null
  const waiting = await loadWaitingBeside(actor, matter, now, tx)
  if (waiting === matter) return { matter, round }
  const [earlier] = [waiting, ...waiting.open.flatMap(({ messages }) => messages)]
    .filter(({ createdAt }) => createdAt <= matter.createdAt)
    .sort((a, b) => +b.createdAt - +a.createdAt)
  return earlier ? { matter: waiting, round: earlier.round } : { matter, round }
}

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
  const openRounds = new Set(
    knownOpen.flatMap(({ open }) =>
      open.flatMap((line) => (line.news ? line.messages : [line]).map(({ round }) => round)),
    ),
  )
  const rounds = (await latestRounds(scope)).filter((round) => !openRounds.has(round))
  const matters = await mattersIn(db(), scope, rounds, now)
  return matters.filter(({ open }) => open.length === 0).sort((a, b) => +b.createdAt - +a.createdAt)
}
