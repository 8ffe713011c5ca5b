import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { dayAndTime } from "@/lib/kernel/zoned"
import { inTransaction } from "@/lib/platform/db"
import { loadOwing } from "../queries/owing"
import { receiptRows } from "../queries/receipts"
import { copyOfKey } from "../rules/mail-key"
import { checkReplyDeadline, type DeadlineRefusal } from "../rules/reply-deadline"
import type { ReplyDeadlineInput } from "../schema"
import { eventForNotices, type NoticeRefusal } from "./open"
import { loadReplyReminder } from "./remind"
import { sendDue } from "./send-due"
import { loadWaiting } from "./withdraw"

/** Changes or removes the reply deadline of a notice, or of the published plan. Whoever has not replied is reminded of a new one. */
export const changeReplyDeadline = (
  actor: Actor,
  { eventId, noticeId, answerBy }: ReplyDeadlineInput,
  now: Date,
): Promise<Outcome<{ count: number }, NoticeRefusal | DeadlineRefusal>> =>
  inTransaction(async (tx): Promise<Outcome<{ count: number }, NoticeRefusal | DeadlineRefusal>> => {
    const access = await eventForNotices(tx, actor, eventId)
    if (!access.ok) return access
    const { event } = access.value
    const where = { eventId, wantsAnswer: true, ...(noticeId ? { id: noticeId } : { kind: "PUBLISHED" as const }) }
    const notices = await tx.notice.findMany({
      where,
      select: { id: true, title: true, answerBy: true },
      orderBy: { id: "desc" },
    })
    const [newest] = notices
    if (!newest) return refuse({ code: "no_such_notice" })
    const wrongDeadline = checkReplyDeadline(answerBy, now, noticeId ? undefined : event)
    if (wrongDeadline) return refuse(wrongDeadline)
    const before = notices.find((notice) => notice.answerBy)?.answerBy ?? null
    if (before?.getTime() === answerBy?.getTime()) return accept({ count: 0 })
    await tx.notice.updateMany({ where, data: { answerBy } })
    const text = answerBy ? dayAndTime(answerBy, event.zone, officeLocale()) : ""
    await tx.$executeRaw`
      UPDATE "HandMessage" SET words = words || jsonb_build_object('answerBy', ${text}::text)
      WHERE kind IN ('notice', 'reminder') AND split_part(key, ':', 2) = ANY(${notices.map(({ id }) => id)})
        AND "toldAt" IS NULL AND words->>'answerBy' IS NOT NULL`
    const rows = answerBy ? await receiptRows(tx, eventId, noticeId, false) : []
    const open = await loadOwing(eventId, noticeId, rows, tx)
    const waiting = await loadWaiting(tx, ["reminder:"], eventId, now)
    const outdated = waiting.filter(({ key }) => notices.some(({ id }) => id === copyOfKey(key)?.noticeId))
    const step = { occasion: `deadline-${now.getTime()}`, turn: 0, isNewDeadline: true }
    await sendDue(tx, { outdated, toPeople: [{ ...(await loadReplyReminder(tx, event, open, step)), event }] }, now)
    await writeAudit(tx, actor, {
      eventId,
      action: "notice.update",
      subject: { kind: "notice", id: noticeId ?? eventId, title: noticeId ? newest.title : event.title },
      before: { answerBy: before?.toISOString() ?? null },
      after: { answerBy: answerBy?.toISOString() ?? null },
    })
    return accept({ count: open.length })
  })
