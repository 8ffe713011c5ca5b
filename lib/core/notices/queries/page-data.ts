import { eventFor } from "@/lib/core/events/queries/access"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { knownSearchKey } from "@/lib/core/people/queries/search-keys"
import { maskedPhone } from "@/lib/core/people/rules/masked-phone"
import { mayReadPresence } from "@/lib/core/presence/policy"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { receiptPage } from "../rules/receipt-page"
import type { ReceiptView } from "../schema/receipt-view"
import { receiptLines, receiptsFor } from "./receipts"

/** The receipts of a notice to count, and one page of them in full, with phones masked as the office has set. Null as for `receiptsFor`. */
export async function receiptPageData(actor: Actor, eventId: string, view: ReceiptView) {
  if (!mayReadPresence(actor) || !(await eventFor(actor, eventId))) return null
  // The plan, or the newest notice before one is published.
  const newest = await db().notice.findFirst({
    where: { eventId },
    orderBy: [{ kind: "asc" }, { createdAt: "desc" }, { id: "desc" }],
    select: { id: true, kind: true },
  })
  const noticeId = view.notice || (newest?.kind === "EXPLICIT" ? newest.id : null)
  const receipts = await receiptLines(db(), eventId, noticeId)
  const page = receiptPage(receipts, view, knownSearchKey)
  const rows = await receiptsFor(
    actor,
    eventId,
    noticeId,
    page.rows.map(({ participationId }) => participationId),
  )
  const shown = (await officeSettingsOf()).maskPhones ? maskedPhone : (phone: string) => phone
  const masked = rows?.map((row) => ({ ...row, phone: shown(row.phone), substitutePhone: shown(row.substitutePhone) }))
  return masked ? { noticeId, receipts, page: { ...page, rows: masked } } : null
}
