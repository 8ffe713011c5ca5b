import { z } from "zod"
import { openChannels, storedChannels } from "@/lib/core/channels/queries"
import { causeAndWords, smsSegments } from "@/lib/core/channels/rules"
import { pageOf } from "@/lib/core/directory/rules/paging"
import { eventFor } from "@/lib/core/events/queries/access"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { actorId } from "@/lib/kernel/actor"
import type { SendingChannel } from "@/lib/kernel/channels"
import { SENDING_CHANNELS } from "@/lib/kernel/channels"
import { groupedBy } from "@/lib/kernel/grouped"
import { pick } from "@/lib/kernel/pick"
import type { Tx } from "@/lib/platform/db"
import { db } from "@/lib/platform/db"
import { maySendNotices } from "../policy"
import { noticeRound } from "../rules/mail-key"
import { ownPageMark, withOwnPage } from "../rules/own-page"
import { UNDO_SECONDS } from "../rules/retry"
import { type MailPayload, mailPayload } from "../schema"
import { loadOverLimit } from "./daily-limit"
import { IS_UNWORDED } from "./unworded"
export const DELIVERY_STATES = ["waiting", "accepted", "delivered", "read", "passed", "failed"] as const
type State = (typeof DELIVERY_STATES)[number]

/** `read`: the vendor says so, or the person has opened their page since. `passed`: it failed, and went on by another channel. */
const STATE = Prisma.sql`CASE WHEN "failedAt" IS NOT NULL THEN CASE WHEN fallback = '{}' THEN 'failed' ELSE 'passed' END WHEN "sentAt" IS NULL THEN 'waiting'
  WHEN "readAt" IS NOT NULL OR EXISTS (SELECT FROM "PersonalLink" WHERE "participationId" = payload->>'pageOf' AND "lastOpenedAt" >= "sentAt") THEN 'read'
  WHEN "deliveredAt" IS NOT NULL THEN 'delivered' ELSE 'accepted' END`
const ROUNDS = 30

/** These messages as they leave, with their links masked, and what they take and cost. Callers check permissions. */
export async function loadShownMessages(tx: Tx, where: Prisma.OutboxMessageWhereInput) {
  const { sign = "", price = 0 } = (await openChannels(tx)).get("sms") ?? {}
  const origin = await loadLinkAddress(tx)
  const address = origin && `${origin}/s/${"*".repeat(43)}`
  const rows = (
    await tx.outboxMessage.findMany({
      where,
      select: { kind: true, channel: true, fallback: true, failedAt: true, sentAt: true, payload: true },
      orderBy: { number: "asc" },
    })
  ).map((row) => {
    const isWorded = Object(row.payload).derived?.wordedAt !== 0
    // Thousands may have no words yet, and were written a moment ago.
    const mail = isWorded ? mailPayload.parse(row.payload) : (Object(row.payload) as MailPayload)
    const { subject, text, short, calendar, pageOf = "", name: to } = mail
    const shortShown = short?.replaceAll(ownPageMark(pageOf), address ?? "") ?? ""
    return {
      ...row,
      mail,
      channel: z.enum(SENDING_CHANNELS).parse(row.channel),
      name: to,
      pageOf,
      isWorded,
      hasEntry: calendar !== undefined,
      subject: row.channel === "mail" ? subject : "",
      text: row.channel === "mail" ? withOwnPage(text, pageOf, address) : shortShown,
      segments: smsSegments(shortShown.length, sign),
    }
  })
  // A message that has no words yet is taken to be as long as most of the others.
  const lengths = rows.flatMap((row) => (row.mail.short ? row.segments : [])).sort((a, b) => a - b)
  const usual = lengths[Math.floor(lengths.length / 2)] ?? 1
  const segmentsOf = (some: typeof rows): number =>
    some.reduce((sum, row) => sum + (row.isWorded ? row.segments : usual), 0)
  const segments = segmentsOf(rows.filter(({ channel }) => channel === "sms"))
  const perhaps = segmentsOf(
    rows.filter(({ fallback, failedAt, sentAt }) => !failedAt && !sentAt && fallback.includes("sms")),
  )
  const channels = Array.from(
    groupedBy(rows, ({ channel }) => channel),
    ([channel, own]) => ({ channel, count: own.length }),
  )
  return {
    rows,
    channels,
    overLimit: await loadOverLimit(tx, channels),
    sms: { segments, yuan: (segments * price).toFixed(2), most: ((segments + perhaps) * price).toFixed(2) },
  }
}

/** What a round takes and costs, with five of its messages; `name`: only those to somebody. Callers check permissions. */
export async function roundSummary(tx: Tx, round: string, name = "") {
  const { rows, channels, overLimit, sms } = await loadShownMessages(tx, { round })
  const firsts = channels.flatMap(({ channel }) => rows.find((row) => row.channel === channel) ?? [])
  const examples = [...new Set([...firsts, ...rows])].filter((row) => row.name.includes(name)).slice(0, 5)
  return { channels, overLimit, sms, examples: examples.map((row) => pick(row, ["channel", "name", "text"])) }
}
export type RoundSummary = Awaited<ReturnType<typeof roundSummary>>

/**
 * The latest rounds of an event, and of the one asked for its messages, failures first. A notice comes before the messages that
 * follow from it, such as those to the staff. Null unless the actor sends notices.
 */
export async function deliveriesFor(
  actor: Actor,
  eventId: string,
  input: { round: string; search: string; page?: number },
) {
  const access = await eventFor(actor, eventId)
  if (!access || !maySendNotices(actor, access.membership)) return null
  const rounds = await db().$queryRaw<
    {
      round: string
      title: string
      at: Date
      nextAt: Date | null
      paused: boolean
      urgentBy: string | null
      count: number
    }[]
  >`
    SELECT round, mode() WITHIN GROUP (ORDER BY payload->>'subject' DESC) AS title, min("createdAt") AS at, bool_or(paused) AS paused, max("urgentBy") AS "urgentBy", count(*) FILTER (WHERE "failedAt" IS NULL OR fallback = '{}')::int AS count,
      min("nextTryAt") FILTER (WHERE "sentAt" IS NULL AND "failedAt" IS NULL) AS "nextAt"
    FROM "OutboxMessage" WHERE payload->>'eventId' = ${eventId} AND round <> '' GROUP BY round
    ORDER BY bool_or("sentAt" IS NULL AND "failedAt" IS NULL AND paused) DESC, at DESC,
      starts_with(round, ${noticeRound("")}) DESC, round DESC LIMIT ${ROUNDS}`
  const shown = rounds.find(({ round }) => round === input.round) ?? rounds[0]
  const own = Prisma.sql`FROM "OutboxMessage" WHERE round = ${shown?.round ?? "-"} AND payload->>'eventId' = ${eventId}`
  const found = Prisma.sql`${own} AND position(${input.search} IN payload->>'name') > 0`
  const [counted] = await db().$queryRaw<{ count: number }[]>`SELECT count(*)::int ${found}`
  const { skip, take, ...paging } = pageOf(counted?.count ?? 0, input.page ?? 1)
  const noticeId = shown?.round.split(":")[1] ?? ""
  const [counts, messages, channels, [joined]] = await Promise.all([
    db().$queryRaw<
      { channel: SendingChannel; state: State; count: number }[]
    >`SELECT channel, ${STATE} AS state, count(*)::int ${own} GROUP BY 1, 2 ORDER BY 1`,
    db().$queryRaw<
      { id: string; name: string; channel: SendingChannel; state: State; lastError: string | null; isWorded: boolean }[]
    >`
      SELECT id, payload->>'name' AS name, channel, ${STATE} AS state, "lastError", (${IS_UNWORDED}) IS NOT TRUE AS "isWorded" ${found}
      ORDER BY "lastError" IS NULL, fallback <> '{}', number LIMIT ${take} OFFSET ${skip}`,
    storedChannels(),
    db().$queryRaw<{ count: number }[]>`
      SELECT count(DISTINCT payload->>'pageOf')::int FROM "OutboxMessage"
      WHERE payload->>'eventId' = ${eventId} AND payload->'derived'->'noticeIds' @> to_jsonb(${noticeId}::text)`,
  ])
  return {
    ...access,
    rounds,
    shown,
    counts,
    /** So many more people get this round's news in one message with that of another round. */
    joined: joined?.count ?? 0,
    messages,
    paging,
    down: channels.flatMap(({ kind, downSince, lastError }) =>
      downSince ? { kind, downSince, cause: causeAndWords(lastError).cause } : [],
    ),
  }
}

/** The actor's newest notice, if its messages are still held back, and for how many seconds. */
export async function undoableNotice(actor: Actor, eventId: string, now: Date) {
  const where = {
    eventId,
    kind: "EXPLICIT" as const,
    authorId: actorId(actor),
    createdAt: { gt: new Date(now.getTime() - UNDO_SECONDS * 1000) },
  }
  const notice = await db().notice.findFirst({ where, orderBy: { id: "desc" } })
  const waiting =
    notice &&
    (await db().outboxMessage.findFirst({
      where: { round: noticeRound(notice.id), nextTryAt: { gt: now }, takenAt: null, failedAt: null },
    }))
  return (
    notice &&
    waiting && {
      title: notice.title,
      round: waiting.round,
      seconds: UNDO_SECONDS - Math.floor((now.getTime() - notice.createdAt.getTime()) / 1000),
    }
  )
}
