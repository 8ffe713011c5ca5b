import { Prisma } from "@/lib/generated/prisma/client"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import type { WebhookKind, WebhookNews } from "../schema/kinds"

/** `recordWebhooks` as one part of a WITH statement. The rows are written if the part `after` has a row. */
export function recordWebhooksWith(news: readonly WebhookNews[], now: Date, after: Prisma.Sql): Prisma.Sql {
  if (news.length === 0) return Prisma.empty
  const batch = newId()
  const rows = news.map((entry, at) => ({ ...entry, id: `${batch}-${String(at).padStart(5, "0")}` }))
  // The lock makes a removal of the address wait, which would otherwise fail the change that is told of.
  return Prisma.sql`
    INSERT INTO "WebhookDelivery" (id, "webhookId", kind, data, "createdAt", "nextTryAt")
    SELECT news.id || '-' || right(hook.id, 12), hook.id, news.kind, news.data, ${now}::timestamptz, ${now}::timestamptz
    FROM jsonb_to_recordset(${JSON.stringify(rows)}::jsonb) AS news(id text, kind text, data jsonb),
      (SELECT id, kinds FROM "Webhook" WHERE "disabledAt" IS NULL FOR KEY SHARE) hook, ${after}
    WHERE cardinality(hook.kinds) = 0 OR news.kind = ANY(hook.kinds)`
}

/** Records news for every address that wants it, in the transaction of the change: it is sent only if that is committed. */
export async function recordWebhooks(tx: Tx, news: readonly WebhookNews[], now: Date = clock.now()): Promise<void> {
  if (news.length > 0) await tx.$executeRaw(recordWebhooksWith(news, now, Prisma.sql`(SELECT) always`))
}

/** The same news of several bookings. */
export const bookingNews = (kind: Extract<WebhookKind, `booking.${string}`>, ids: readonly string[]): WebhookNews[] =>
  ids.map((bookingId) => ({ kind, data: { bookingId } }))
