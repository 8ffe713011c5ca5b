import { writeAudit } from "@/lib/core/audit/store"
import { routedPeople } from "@/lib/core/channels/queries"
import type { Actor, SystemActor } from "@/lib/kernel/actor"
import { groupedBy } from "@/lib/kernel/grouped"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { GIVEN_UP } from "../queries/notices"
import { mailPayload } from "../schema"
import { eventForNotices, type NoticeRefusal } from "./open"
import { isFree } from "./take"

export type RetryRefusal = NoticeRefusal | { readonly code: "no_such_message" }

/** A new series of attempts, with the same Message-ID. */
const again = (now: Date) => ({
  failedAt: null,
  attempts: 0,
  nextTryAt: now,
  lockedUntil: null,
  unsureAt: null,
  refusedAt: null,
  providerId: null,
})

/** Gives messages the address and number that their readers have now. A reader who has none, or has left the list, keeps the old ones. */
async function readdress(tx: Tx, rows: readonly { id: string; payload: unknown }[]): Promise<void> {
  const mails = rows.flatMap(({ id, payload }) => {
    const mail = mailPayload.safeParse(payload).data
    return mail?.pageOf ? [{ ...mail, id, pageOf: mail.pageOf }] : []
  })
  for (const [eventId, ofEvent] of groupedBy(mails, (mail) => mail.eventId)) {
    const byReader = groupedBy(ofEvent, ({ pageOf }) => pageOf)
    for (const person of (await routedPeople(tx, eventId, [...byReader.keys()])).people)
      for (const mail of byReader.get(person.id) ?? []) {
        const to = person.email || mail.to
        const phone = mail.phone && (person.phone || mail.phone)
        if (to === mail.to && phone === mail.phone) continue
        const calendar = mail.calendar && { ...mail.calendar, attendee: { name: mail.name, email: to } }
        const patch = JSON.stringify({ to, phone, calendar })
        await tx.$executeRaw`UPDATE "OutboxMessage" SET payload = payload || ${patch}::jsonb WHERE id = ${mail.id}`
      }
  }
}

/** Turns these people's unsent mails to their present addresses, and retries the failed ones that are worded anew when they leave. */
export async function redirectMail(tx: Tx, participationIds: readonly string[], now: Date): Promise<void> {
  const rows = await tx.$queryRaw<{ id: string; payload: unknown; isDerived: boolean }[]>`
    SELECT id, payload, payload->'derived' IS NOT NULL AS "isDerived" FROM "OutboxMessage"
    WHERE channel = 'mail' AND payload->>'pageOf' = ANY(${participationIds})
      AND (${isFree(now)} OR "sentAt" IS NULL AND (paused OR "failedAt" IS NOT NULL AND payload->'derived' IS NOT NULL))`
  await readdress(tx, rows)
  const ids = rows.filter(({ isDerived }) => isDerived).map(({ id }) => id)
  await tx.outboxMessage.updateMany({ where: { ...GIVEN_UP, id: { in: ids } }, data: again(now) })
}

/** 重新发送: sends a failed mail again, or all of the event (`messageId` null). Returns how many. */
export const retryMail = (
  actor: Actor,
  eventId: string,
  messageId: string | null,
  now: Date,
): Promise<Outcome<{ eventId: string; count: number }, RetryRefusal>> =>
  inTransaction(async (tx) => {
    const access = await eventForNotices(tx, actor, eventId)
    if (!access.ok) return access
    const failed = { ...GIVEN_UP, payload: { path: ["eventId"], equals: eventId } }
    const rows = await tx.outboxMessage.findMany({ where: { ...failed, ...(messageId ? { id: messageId } : {}) } })
    const [first] = rows
    if (!first) return refuse({ code: "no_such_message" })
    await readdress(tx, rows)
    const { count } = await tx.outboxMessage.updateMany({
      where: { id: { in: rows.map(({ id }) => id) }, failedAt: { not: null } },
      data: again(now),
    })
    const mail = mailPayload.safeParse(first.payload)
    const subject = messageId
      ? { kind: "mail", id: first.id, title: mail.data?.name ?? "" }
      : { kind: "event", id: eventId, title: access.value.event.title }
    await writeAudit(tx, actor, { eventId, action: "mail.retry", subject, after: { count } })
    return accept({ eventId, count })
  })

/** For whoever runs the server, once the mail server works again: sends all failed mails of all events. Returns how many. */
export const retryAllMail = (operator: SystemActor, now: Date): Promise<Outcome<number>> =>
  inTransaction<Outcome<number>>(async (tx) => {
    await readdress(tx, await tx.outboxMessage.findMany({ where: GIVEN_UP, select: { id: true, payload: true } }))
    const { count } = await tx.outboxMessage.updateMany({ where: GIVEN_UP, data: again(now) })
    const subject = { kind: "mail", id: "all", title: "" }
    if (count > 0) await writeAudit(tx, operator, { action: "mail.retry", subject, after: { count } })
    return accept(count)
  })
