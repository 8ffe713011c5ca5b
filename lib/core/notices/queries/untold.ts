import { Prisma } from "@/lib/generated/prisma/client"
import type { Tx } from "@/lib/platform/db"
import type { HeardRow } from "../schema/heard"
import { handMessages, waitedUntil } from "./by-hand"
import { loadHeard } from "./heard"

/** What this person heard last of the facts whose change still waits, by hand or in the outbox. Callers check permissions. */
export async function loadUntold(tx: Tx, id: string, now: Date): Promise<HeardRow[]> {
  const byHand = await handMessages(tx, Prisma.sql`m."participationId" = ${id} AND ${waitedUntil(now)}`, now)
  const queued = await tx.outboxMessage.findMany({
    where: { sentAt: null, failedAt: null, dedupeKey: { contains: id } },
    select: { round: true },
  })
  const waiting = [...byHand, ...queued].map(({ round }) => ({ round, participationId: id }))
  return (await loadHeard(tx, waiting)).get(id) ?? []
}
