import { linkPathNow } from "@/lib/accounts/store/link-rows"
import { DAY } from "@/lib/kernel/day-minutes"
import { accept } from "@/lib/kernel/outcome"
import { baseUrl } from "@/lib/platform/base-url"
import { db, inTransaction } from "@/lib/platform/db"
import { log } from "@/lib/platform/log"
import { type MailTransport, messageIdFor } from "@/lib/platform/mail"
import { copyOfKey } from "../rules/mail-key"
import { withOwnPage } from "../rules/own-page"
import { nextTry } from "../rules/retry"
import { type MailPayload, mailPayload } from "../schema"

const BATCH = 20
/** After this time a row locked by a dead process can be sent by another one. */
const LOCK_MINUTES = 10
/** A slow batch is left this long before others may take its rows, longer than one message can take. */
const SPARE_MINUTES = 2
/** A server that takes no mail is asked again after this time. */
const SERVER_MINUTES = 1

const after = (now: Date, minutes: number): Date => new Date(now.getTime() + minutes * 60_000)

type Taken = { id: string; dedupeKey: string; payload: unknown; attempts: number }
export type Drained = { sent: number; retried: number; failed: number }

/**
 * Sends all due messages, at least once. Rows are selected with SKIP LOCKED and marked before sending, so two processes
 * never send the same row. If a process dies after sending, the message is repeated with the same Message-ID, which
 * lets receivers recognise it. Temporary failures are retried (rules/retry.ts); after that `failedAt` is set. A server
 * that takes no mail at all ends the round, and costs no message one of its attempts. `clock` is read anew for every
 * message, because a round can take long.
 */
export async function drainOutbox(clock: () => Date, transport: MailTransport): Promise<Drained> {
  const drained: Drained = { sent: 0, retried: 0, failed: 0 }
  for (;;) {
    const taken = clock()
    const batch = await take(taken)
    for (const [index, row] of batch.entries()) {
      const left = batch.slice(index)
      if (clock() >= after(taken, LOCK_MINUTES - SPARE_MINUTES)) {
        await putBack(left, clock())
        break
      }
      const result = await deliver(row, clock(), transport)
      if (result === "down") {
        await putBack(left, after(clock(), SERVER_MINUTES))
        return { ...drained, retried: drained.retried + left.length }
      }
      drained[result] += 1
    }
    if (batch.length < BATCH) return drained
  }
}

/** Leaves these messages to a later round. */
async function putBack(rows: readonly Taken[], nextTryAt: Date): Promise<void> {
  const where = { id: { in: rows.map(({ id }) => id) }, sentAt: null }
  await db().outboxMessage.updateMany({ where, data: { lockedUntil: null, nextTryAt } })
}

/**
 * Marks due messages as being sent, and returns them. Moments further ahead than any of ours come from before the clock was
 * set back, and do not count: no message is put off for longer than a day.
 */
async function take(now: Date): Promise<Taken[]> {
  const until = after(now, LOCK_MINUTES)
  const stale = after(now, 2 * LOCK_MINUTES)
  const beyond = after(now, DAY)
  return db().$queryRaw<Taken[]>`
    UPDATE "OutboxMessage" SET "lockedUntil" = ${until}
    WHERE id IN (
      SELECT id FROM "OutboxMessage"
      WHERE "sentAt" IS NULL AND "failedAt" IS NULL AND ("nextTryAt" <= ${now} OR "nextTryAt" > ${beyond})
        AND ("lockedUntil" IS NULL OR "lockedUntil" <= ${now} OR "lockedUntil" > ${stale})
      ORDER BY "nextTryAt", id
      LIMIT ${BATCH}
      FOR UPDATE SKIP LOCKED
    )
    RETURNING id, "dedupeKey", payload, attempts`
}

/** The text with the address of the recipient's page, which is in no table. */
async function textOf({ text, pageOf }: MailPayload): Promise<string> {
  if (!pageOf) return text
  const path = await linkPathNow(pageOf)
  return withOwnPage(text, pageOf, path && `${baseUrl()}${path}`)
}

async function deliver(row: Taken, now: Date, transport: MailTransport): Promise<keyof Drained | "down"> {
  const parsed = mailPayload.safeParse(row.payload)
  const result = parsed.success
    ? await transport.send({ ...parsed.data, text: await textOf(parsed.data), messageId: messageIdFor(row.id) })
    : { sent: false as const, fault: "message" as const, permanent: true, reason: "malformed message" }
  const attempts = row.attempts + 1
  const where = { id: row.id, sentAt: null }
  if (result.sent) {
    const copy = copyOfKey(row.dedupeKey)
    await inTransaction(async (tx) => {
      await tx.outboxMessage.updateMany({ where, data: { attempts, sentAt: now, lockedUntil: null, lastError: null } })
      if (copy) await tx.noticeRecipient.updateMany({ where: { ...copy, mailedAt: null }, data: { mailedAt: now } })
      return accept(null)
    })
    return "sent"
  }
  if (result.fault === "server") {
    log.error("mail_server", { reason: result.reason })
    await db().outboxMessage.updateMany({ where, data: { lastError: result.reason.slice(0, 500) } })
    return "down"
  }
  const next = result.permanent ? null : nextTry(attempts, now)
  const data = { attempts, lockedUntil: null, lastError: result.reason.slice(0, 500) }
  await db().outboxMessage.updateMany({ where, data: next ? { ...data, nextTryAt: next } : { ...data, failedAt: now } })
  return next ? "retried" : "failed"
}
