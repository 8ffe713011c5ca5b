import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { HeardRow, WaitingMessage } from "../schema/heard"
import { handMessages, waitedUntil } from "./by-hand"
import { loadHeard } from "./heard"

/** What these people heard last of the facts whose change still waits, by hand or in the outbox. Callers check permissions. */
export async function loadUntold(tx: Tx, ids: readonly string[], now: Date): Promise<Map<string, HeardRow[]>> {
  if (ids.length === 0) return new Map()
  const byHand = await handMessages(tx, Prisma.sql`m."participationId" = ANY(${ids}) AND ${waitedUntil(now)}`, now)
  const queued = await tx.$queryRaw<WaitingMessage[]>`
    SELECT m.round, reader.id AS "participationId" FROM "OutboxMessage" m
    JOIN unnest(${ids}::text[]) reader(id) ON strpos(m."dedupeKey", reader.id) > 0
    WHERE m."sentAt" IS NULL AND m."failedAt" IS NULL`
  return loadHeard(tx, [...byHand, ...queued])
}
