import { eventFor } from "@/lib/core/events/queries/access"
import { isOfCongress } from "@/lib/core/events/rules/assembly"
import { mayDecidePresence, mayReadPresence } from "@/lib/core/presence/policy"
import { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { maySendNotices } from "../policy"
import { mailPayload } from "../schema"
import { REACH } from "./receipts"
import { beforeMove, saidAbout } from "./said-about"

export type NoticeHead = {
  id: string
  kind: "PUBLISHED" | "EXPLICIT"
  versionNumber: number | null
  title: string
  body: string
  wantsAnswer: boolean
  answerBy: Date | null
  authorName: string
  createdAt: Date
  recipients: number
  /** Of them, those whom nothing has reached yet. */
  unreached: number
  /** Without the answers from before a move that this notice or an earlier one tells of. */
  answered: number
}

/** A message about moved meetings to a congress's staff, which belongs to no notice. */
export type StaffRound = Pick<NoticeHead, "id" | "authorName" | "createdAt" | "recipients" | "unreached">

type FailedMail = { id: string; name: string; to: string; subject: string; reason: string; failedAt: Date }

export type NoticeBoard = {
  event: { id: string; title: string; zone: string }
  notices: NoticeHead[]
  toStaff: StaffRound[]
  failed: FailedMail[]
  maySend: boolean
  mayDecide: boolean
}

/** Messages that failed by the last of their channels. Not those that somebody stopped. */
export const GIVEN_UP = {
  sentAt: null,
  failedAt: { not: null },
  fallback: { isEmpty: true },
  OR: [{ lastError: null }, { lastError: { not: "stopped" } }],
}

const loadStaffRounds = (eventId: string): Promise<StaffRound[]> => db().$queryRaw`
  WITH message AS (
    SELECT round, "participationId" AS reader, "createdAt", "toldAt" AS "reachedAt" FROM "HandMessage"
      WHERE kind = 'staff' AND "participationId" IN (SELECT id FROM "Participation" WHERE "eventId" = ${eventId})
    UNION ALL SELECT round, payload->>'pageOf', "createdAt", "sentAt" FROM "OutboxMessage"
      WHERE kind = 'staff' AND channel <> 'robot' AND payload->>'eventId' = ${eventId})
  SELECT round AS id, coalesce(max(v."authorName"), '') AS "authorName", min(message."createdAt") AS "createdAt",
    count(DISTINCT reader)::int AS recipients,
    (count(DISTINCT reader) - count(DISTINCT reader) FILTER (WHERE "reachedAt" IS NOT NULL))::int AS unreached
  FROM message LEFT JOIN "PlanVersion" v ON v.id = split_part(round, ':', 2)
  GROUP BY round ORDER BY 3 DESC LIMIT 200`

/** All notices, newest first, and the state of the outbox. Null when the actor may not see the event. */
export async function noticeBoard(actor: Actor, eventId: string): Promise<NoticeBoard | null> {
  const access = await eventFor(actor, eventId)
  if (!access || !mayReadPresence(actor)) return null
  const { event, membership } = access
  const maySend = maySendNotices(actor, membership)
  const notices = await db().$queryRaw<NoticeHead[]>`
    SELECT n.id, n.kind::text, v.number AS "versionNumber", n.title, n.body, n."wantsAnswer", n."answerBy", n."authorName",
      n."createdAt", count(r.id)::int AS recipients, (count(r.id) FILTER (WHERE r."mailedAt" IS NULL AND ${REACH} = 'none'))::int AS unreached,
      (count(said.id) FILTER (WHERE NOT ${beforeMove(Prisma.sql`v.number`)}))::int AS answered
    FROM "Notice" n LEFT JOIN "NoticeRecipient" r ON r."noticeId" = n.id LEFT JOIN "PlanVersion" v ON v.id = n."versionId"
    LEFT JOIN "Presence" said ON ${saidAbout}
    WHERE n."eventId" = ${eventId}
    GROUP BY n.id, v.number HAVING n.kind <> 'PUBLISHED' OR count(r.id) > 0
    ORDER BY n."createdAt" DESC, n.id DESC LIMIT 200`
  const ofEvent = { payload: { path: ["eventId"], equals: eventId } }
  const failed = maySend
    ? await db().outboxMessage.findMany({
        where: { ...ofEvent, ...GIVEN_UP },
        orderBy: { failedAt: "desc" },
        take: 200,
      })
    : []
  return {
    event: { id: event.id, title: event.title, zone: event.zone },
    notices,
    toStaff: isOfCongress(event) ? await loadStaffRounds(eventId) : [],
    maySend,
    mayDecide: mayDecidePresence(actor, membership),
    failed: failed.flatMap((row) => {
      const mail = mailPayload.safeParse(row.payload)
      if (!mail.success || !row.failedAt) return []
      const { name, to, subject } = mail.data
      return [
        {
          id: row.id,
          name,
          to: row.channel === "mail" ? to : (mail.data.phone ?? ""),
          subject,
          reason: row.lastError ?? "",
          failedAt: row.failedAt,
        },
      ]
    }),
  }
}
