import { markSent } from "@/lib/core/notices/store/settle"
import { type SystemActor, THE_PROGRAM } from "@/lib/kernel/actor"
import { SENDING_CHANNELS, type SendingChannel } from "@/lib/kernel/channels"
import { clock } from "@/lib/platform/clock"
import { db, transaction } from "@/lib/platform/db"
import { formerPlaces } from "@/lib/workflows/privacy/queries/former-places"
import { eraseByRule } from "@/lib/workflows/privacy/store/erase"
import type { KnownBeforeRestore } from "../schema"
import { tellOfLoss } from "./tell"

/** A message that goes on by another channel gets that channel's name added to its id. */
const FALLBACKS = new RegExp(`(?:-(?:${SENDING_CHANNELS.join("|")}))+$`)
const firstId = (id: string): string => id.replace(FALLBACKS, "")

/** Marks the waiting messages that had been sent, by any of their channels. Returns how many. */
async function markAlreadySent({ messages, webhooks, digests }: KnownBeforeRestore): Promise<number> {
  const sent = new Map(messages.map((message) => [firstId(message.id), message]))
  const unsent = await db().outboxMessage.findMany({
    where: { sentAt: null, OR: [{ failedAt: null }, { fallback: { isEmpty: true } }] },
    select: { id: true, dedupeKey: true, channel: true },
  })
  let count = 0
  for (const row of unsent) {
    const known = sent.get(firstId(row.id))
    if (!known) continue
    await markSent(
      row.channel as SendingChannel,
      row,
      known.id === row.id ? known.providerId : null,
      known.sentAt,
      known.sentAt,
    )
    count += 1
  }
  await db().$executeRaw`
    INSERT INTO "SentBeforeRestore" SELECT digest, max(until)
    FROM json_populate_recordset(NULL::"SentBeforeRestore", ${JSON.stringify(digests)}::json) GROUP BY 1
    ON CONFLICT (digest) DO UPDATE SET until = greatest("SentBeforeRestore".until, excluded.until)`
  const calls = await db().$executeRaw`
    UPDATE "WebhookDelivery" own SET "sentAt" = known."sentAt", "failedAt" = NULL, "lockedUntil" = NULL
    FROM json_populate_recordset(NULL::"WebhookDelivery", ${JSON.stringify(webhooks)}::json) known
    WHERE known.id = own.id AND own."sentAt" IS NULL`
  return count + calls
}

/** The messages that were sent after the backup and that it knows nothing of, each once. */
async function findSentLater({ messages, backupMadeAt }: KnownBeforeRestore): Promise<KnownBeforeRestore["messages"]> {
  const later = new Map(messages.filter(({ sentAt }) => sentAt > backupMadeAt).map((each) => [firstId(each.id), each]))
  const stored = await db().$queryRaw<
    { id: string }[]
  >`SELECT id FROM "OutboxMessage" WHERE id = ANY(${[...later.keys()]})`
  for (const { id } of stored) later.delete(id)
  return [...later.values()]
}

/** Erases the people whom the backup has brought back, each as far as the first time. Returns how many. */
async function eraseAgain(operator: SystemActor, { erasures }: KnownBeforeRestore): Promise<number> {
  await db().$executeRaw`
    INSERT INTO "Erasure" SELECT * FROM json_populate_recordset(NULL::"Erasure", ${JSON.stringify(erasures)}::json) ON CONFLICT DO NOTHING`
  const back = await db().$queryRaw<{ id: string; byRule: boolean }[]>`
    SELECT person.id, bool_and("byRule") AS "byRule" FROM "Erasure" erasure
    LEFT JOIN "Participation" place ON place.id = erasure.id
    JOIN "Person" person ON person.id = coalesce(place."personId", erasure.id)
    WHERE place.id IS NULL OR NOT person."isPlaceholder" GROUP BY 1 ORDER BY 1`
  const former = await formerPlaces(back.map(({ id }) => id))
  for (const { id, byRule } of back) {
    const places = former.filter(({ personId }) => personId === id)
    await eraseByRule(id, places, byRule ? THE_PROGRAM : operator)
  }
  return back.length
}

/** Holds all sending in a restored database, and gives it what was known before. It can be repeated after an interruption. */
export async function catchUpAfterRestore(
  operator: SystemActor,
  known: KnownBeforeRestore,
): Promise<{ alreadySent: number; sentLater: number; erasedAgain: number }> {
  const where = { id: "hold" }
  const { backupMadeAt, knowsSent } = known
  const hold = { backupMadeAt, knowsSent, restoredAt: clock.now(), alreadySent: 0, sentLater: 0, erasedAgain: 0 }
  await db().restoreHold.upsert({ where, create: hold, update: hold })
  const sentLater = await findSentLater(known)
  const done = {
    alreadySent: await markAlreadySent(known),
    sentLater: sentLater.length,
    erasedAgain: await eraseAgain(operator, known),
  }
  // Erasing calls off rides and tells their drivers, who have heard that before: those messages count as the backup's.
  const restoredAt = clock.now()
  await db().restoreHold.update({ where, data: { ...done, restoredAt } })
  const affected = new Set([...sentLater.flatMap(({ readerId }) => readerId ?? []), ...known.activeIds])
  await transaction((tx) => tellOfLoss(tx, { id: { in: [...affected] } }, { backupMadeAt, restoredAt }, restoredAt))
  return done
}
