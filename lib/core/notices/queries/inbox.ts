import type { Assembly } from "@/lib/core/events/rules/assembly"
import { barredAbsences } from "@/lib/core/presence/queries/bars"
import { receiptStateOf, type Standing } from "@/lib/core/presence/rules/answer"
import type { AnswerState, DecisionState } from "@/lib/core/presence/schema"
import type { DelegateActor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { db, PREPARED } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { publishedWords } from "../rules/published"
import { ANSWER_BY, ANSWER_COLUMNS } from "./receipts"
import { saidAbout } from "./said-about"

export type InboxItem = {
  recipientId: string
  kind: "PUBLISHED" | "EXPLICIT"
  title: string
  body: string
  createdAt: Date
  versionNumber: number | null
  wantsAnswer: boolean
  asksAbout: string
  meetingId: string | null
  answerBy: Date | null
  readAt: Date | null
  answer: AnswerState
  answeredAt: Date | null
  reason: string
  substituteName: string
  substitutePost: string
  substitutePhone: string
  decision: DecisionState
  decisionNote: string
  standing: Standing
  /** Of a single meeting's notice: the copy of the newest one, if that has replaced it. */
  replacedById?: string
}

/** `ofSmallMeeting`: its stored words speak of the meeting, and stay. */
type Raw = Omit<InboxItem, "standing"> & {
  ofSmallMeeting: boolean
  eventType: Assembly | null
  presenceId: string | null
}

/** A delegate's own notices, newest first (at most 50). What the program wrote itself is in the reader's language. */
export async function inboxOf(delegate: DelegateActor, locale: Locale): Promise<InboxItem[]> {
  const rows = await db().$queryRaw<Raw[]>`
    ${PREPARED} SELECT r.id AS "recipientId", n.kind::text, n.title, n.body, n."createdAt", v.number AS "versionNumber",
      n."wantsAnswer", n."asksAbout"::text, n."meetingId", ${ANSWER_BY} AS "answerBy", r."readAt", ${ANSWER_COLUMNS},
      (SELECT kind = 'meeting' FROM "Event" WHERE id = n."eventId") AS "ofSmallMeeting",
      (SELECT settings->>'eventType' FROM "Event" WHERE id = n."eventId") AS "eventType"
    FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId" LEFT JOIN "PlanVersion" v ON v.id = n."versionId"
    LEFT JOIN "Presence" said ON ${saidAbout}
    WHERE r."participationId" = ${delegate.participationId} AND n."eventId" = ${delegate.eventId}
    ORDER BY n."createdAt" DESC, n.id DESC LIMIT 50`
  const t = wordsFor(locale, "notices")
  const isAway = rows.some(({ decision }) => decision === "APPROVED")
  const barred = isAway ? await barredAbsences({ participationIds: [delegate.participationId] }) : null
  const newestId = rows.find(({ kind }) => kind === "PUBLISHED")?.recipientId
  return rows.map(({ ofSmallMeeting, eventType, ...row }) => {
    const words =
      row.versionNumber === null || ofSmallMeeting || locale === officeLocale()
        ? {}
        : publishedWords(row.versionNumber, eventType ?? "congress", t)
    // Somebody who may not attend is asked nothing.
    const wantsAnswer = row.wantsAnswer && !barred?.has(row.presenceId ?? "")
    const isReplaced = ofSmallMeeting && row.kind === "PUBLISHED" && row.recipientId !== newestId
    return {
      ...row,
      ...words,
      wantsAnswer,
      standing: receiptStateOf(row),
      ...(isReplaced && { replacedById: newestId }),
    }
  })
}

/** One of the delegate's own notices; null for any other. */
export const noticeOf = async (
  delegate: DelegateActor,
  recipientId: string,
  locale: Locale,
): Promise<InboxItem | null> =>
  (await inboxOf(delegate, locale)).find((item) => item.recipientId === recipientId) ?? null

/** The latest notice that asks the delegate to answer for the published plan; null when there is none. */
export const planReceipt = (items: readonly InboxItem[]): InboxItem | null =>
  items
    .filter((item) => item.kind === "PUBLISHED" && item.wantsAnswer)
    .reduce<InboxItem | null>(
      (newest, item) => ((item.versionNumber ?? 0) > (newest?.versionNumber ?? 0) ? item : newest),
      null,
    )
