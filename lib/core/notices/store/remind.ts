import { writeAudit } from "@/lib/core/audit/store"
import { loadBranding } from "@/lib/core/branding/queries"
import { type Closed, closedOf } from "@/lib/core/events/queries/closed"
import { datesText } from "@/lib/core/events/rules/days"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import type { Actor } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAndTime, dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { inTransaction } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { loadNameRequests } from "../queries/name-requests"
import { loadOwing } from "../queries/owing"
import { loadPublishedEvent } from "../queries/published-event"
import type { ReceiptRow } from "../queries/receipts"
import { receiptRows } from "../queries/receipts"
import { reminderKey } from "../rules/mail-key"
import { reminderWords } from "../rules/reminder"
import type { ToldWords } from "../schema/words"
import { eventForNotices, type NoticeRefusal } from "./open"
import type { Telling } from "./send-due"
import { tellPeople } from "./tell-people"

/** `mails`: added to the outbox now. `already`: reminded today. `byPhone`: without an address. */
export type Reminded = { mails: number; already: number; byPhone: number }

/** A notice about coming wants no answer once its meeting, or all of its event, has closed. A question of its own still does. */
export const asksNoLonger = (
  { meetingId, asksAbout }: { meetingId: string | null; asksAbout: string },
  { closedIds, isAdjourned }: Closed,
): boolean => (meetingId === null ? isAdjourned && asksAbout === "EVENT" : closedIds.includes(meetingId))

/** Reminds those who owe a reply to a notice (null: the published plan), but not `exceptIds`, at most once a day in the event's zone. */
export const remindOpen = (
  actor: Actor,
  eventId: string,
  noticeId: string | null,
  now: Date,
  exceptIds: readonly string[] = [],
): Promise<Outcome<Reminded, NoticeRefusal>> =>
  inTransaction(async (tx) => {
    const access = await eventForNotices(tx, actor, eventId)
    if (!access.ok) return access
    const { event } = access.value
    const notice =
      noticeId === null
        ? null
        : await tx.notice.findFirst({
            where: { id: noticeId, eventId },
            include: { meeting: { select: { title: true } } },
          })
    if (noticeId !== null && !notice) return refuse({ code: "no_such_notice" })
    if (asksNoLonger(notice ?? { meetingId: null, asksAbout: "EVENT" }, await closedOf(eventId, tx)))
      return refuse({ code: "meeting_closed", title: notice?.meeting?.title ?? event.title })
    const owing = await loadOwing(eventId, noticeId, await receiptRows(tx, eventId, noticeId, false), tx)
    const open = owing.filter(({ participationId }) => !exceptIds.includes(participationId))
    const telling = await loadReplyReminder(tx, event, open, { occasion: dayOf(now, event.zone), turn: 1 })
    const { mails, reached } = await tellPeople(tx, event, telling, now)
    const result = { mails, already: reached - mails, byPhone: open.length - reached }
    const subject = { kind: "notice", id: noticeId ?? eventId, title: notice?.title ?? event.title }
    await writeAudit(tx, actor, { eventId, action: "notice.remind", subject, after: result })
    return accept(result)
  })

/** The reminder that these people get once for an occasion, by the channel after their first (`turn`). */
export async function loadReplyReminder(
  tx: Tx,
  event: EventHead,
  open: readonly ReceiptRow[],
  { occasion, turn, isNewDeadline }: { occasion: string; turn: number; isNewDeadline?: boolean },
): Promise<Telling> {
  const rows = new Map(open.map((row) => [row.participationId, row]))
  const requestTo = await loadNameRequests(tx, event.id)
  const published = await loadPublishedEvent(tx, event.id)
  const { address } = await loadBranding(event, tx)
  const words = (locale: Locale, id: string): ToldWords => {
    const { noticeVersion, noticeTitle = "", answerBy } = rows.get(id) ?? {}
    // The title of a published notice is stored in the organisation's language.
    const title = noticeVersion && locale !== officeLocale() ? event.title : noticeTitle
    const t = wordsFor(locale, "notices")
    const { request, wanted } = requestTo(id, locale) ?? {}
    const isOfEvent = Boolean(noticeVersion) && !isSmallMeeting(event)
    const own = reminderWords(request ? event.title : isOfEvent ? event.shortTitle : title, Boolean(request), t)
    return {
      ...own,
      mail: () =>
        isOfEvent && published
          ? {
              subject: own.title,
              title: published.title,
              summary: [datesText(published, locale), address].filter(Boolean),
            }
          : {},
      lines: [...(isNewDeadline ? [t("deadline.changed")] : []), ...(request ? [request] : [])],
      wanted,
      wantsAnswer: true,
      answerBy: answerBy ? dayAndTime(answerBy, event.zone, locale) : null,
      short: { kind: "reminder" },
    }
  }
  const keyOf = (participationId: string) =>
    reminderKey({ participationId, noticeId: rows.get(participationId)?.noticeId ?? "" }, occasion)
  return { key: `reminder:${newId()}`, keyOf, to: [...rows.keys()], words, turn }
}
