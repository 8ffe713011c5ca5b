import { addMinutes, max, subDays } from "date-fns"
import { writeAudit } from "@/lib/core/audit/store"
import { isHeldAfterRestore } from "@/lib/core/office/queries/restore-hold"
import type { Webhook, WebhookDelivery } from "@/lib/generated/prisma/client"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { nextTry } from "@/lib/kernel/retry"
import { type CallAnswer, callOut } from "@/lib/platform/call-out"
import { db, transaction } from "@/lib/platform/db"
import { isDemo } from "@/lib/platform/demo-mailbox"
import { secretOf } from "../queries"
import { pauseAfter, WEBHOOK_BACK_OFF } from "../rules/pauses"
import { signedHeaders } from "../rules/signature"
import { ANSWER_SECONDS, KEPT_DAYS } from "../schema/inputs"

/** After this time a message that a dead process was sending is sent by another one. */
const LOCK_MINUTES = 2
/** A round takes no further message after this time, so that a slow address holds up no other for long (milliseconds). */
const ROUND = 5000
const GONE = 410

type Taken = Pick<WebhookDelivery, "id" | "kind" | "data" | "createdAt" | "attempts">

/** The oldest message that is due. Two processes never take the same. */
async function takeNext(webhookId: string, now: Date): Promise<Taken | undefined> {
  const [row] = await db().$queryRaw<Taken[]>`
    UPDATE "WebhookDelivery" SET "lockedUntil" = ${addMinutes(now, LOCK_MINUTES)} WHERE id = (
      SELECT id FROM "WebhookDelivery"
      WHERE "webhookId" = ${webhookId} AND "sentAt" IS NULL AND "failedAt" IS NULL AND "nextTryAt" <= ${now}
        AND ("lockedUntil" IS NULL OR "lockedUntil" <= ${now})
      ORDER BY "createdAt", id LIMIT 1 FOR UPDATE SKIP LOCKED)
    RETURNING id, kind, data, "createdAt", attempts`
  return row
}

function post(url: string, secret: string, { id, kind, data, createdAt }: Taken): Promise<CallAnswer> {
  const body = JSON.stringify({ type: kind, timestamp: createdAt.toISOString(), data })
  // The receiver compares this with its own clock, so it is the real time also during a rehearsal.
  const headers = signedHeaders(secret, id, Math.floor(Date.now() / 1000), body)
  return callOut(url, { headers, body, seconds: ANSWER_SECONDS })
}

/** Writes down an attempt. An answer of 410 switches the address off. False when the address takes no further message now. */
const settle = (hook: Webhook, row: Taken, answer: CallAnswer, now: Date): Promise<boolean> =>
  transaction(async (tx) => {
    const status = "status" in answer ? answer.status : null
    if (status === GONE) {
      await tx.webhook.updateMany({ where: { id: hook.id }, data: { disabledAt: now, gone: true } })
      const subject = { kind: "webhook", id: hook.id, title: hook.name || new URL(hook.url).host }
      await writeAudit(tx, THE_PROGRAM, { action: "webhook.update", subject, after: { disabled: true } })
    }
    const attempts = row.attempts + 1
    const next = status === GONE ? null : nextTry(attempts, now, WEBHOOK_BACK_OFF)
    const arrived = status !== null && status >= 200 && status < 300
    const pausedUntil = "status" in answer && !arrived ? pauseAfter(answer, now) : null
    if (pausedUntil) await tx.webhook.updateMany({ where: { id: hook.id }, data: { pausedUntil } })
    const fate = arrived ? { sentAt: now } : next ? { nextTryAt: max([next, pausedUntil ?? next]) } : { failedAt: now }
    await tx.webhookDelivery.updateMany({
      where: { id: row.id },
      data: {
        ...fate,
        attempts,
        status,
        fault: "fault" in answer ? answer.fault : "",
        triedAt: now,
        lockedUntil: null,
      },
    })
    return status !== GONE && !pausedUntil
  })

async function sendTo(hook: Webhook, clock: () => Date): Promise<void> {
  // Without its secret the messages wait, and the page says so.
  const secret = secretOf(hook)
  if (!secret) return
  const end = clock().getTime() + ROUND
  while (clock().getTime() < end) {
    const row = await takeNext(hook.id, clock())
    if (!row) return
    const answer = await post(hook.url, secret, row)
    if (!(await settle(hook, row, answer, clock()))) return
  }
}

/** Sends what is due: to all addresses at once, and to each in the order of writing. Every attempt is signed anew. */
export async function sendWebhooks(clock: () => Date): Promise<void> {
  if (isDemo()) return
  const due = { sentAt: null, failedAt: null, nextTryAt: { lte: clock() } }
  const unpaused = [{ pausedUntil: null }, { pausedUntil: { lte: clock() } }]
  const hooks = await db().webhook.findMany({ where: { disabledAt: null, OR: unpaused, deliveries: { some: due } } })
  if (hooks.length === 0 || (await isHeldAfterRestore())) return
  await Promise.all(hooks.map((hook) => sendTo(hook, clock)))
}

export const purgeWebhooks = (now: Date): Promise<unknown> =>
  db().webhookDelivery.deleteMany({
    where: {
      OR: [{ sentAt: { lt: subDays(now, KEPT_DAYS.sent) } }, { createdAt: { lt: subDays(now, KEPT_DAYS.other) } }],
    },
  })
