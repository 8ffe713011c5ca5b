import { AsyncLocalStorage } from "node:async_hooks"
import { Prisma } from "@/lib/generated/prisma/client"
import { accept, type Outcome, type Refusal } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { isDeadlock, isExclusionViolation } from "@/lib/platform/db-errors"
import type { HoldRefusal } from "../schema"
import { holderNamedBy } from "./holder"
import { settleWaiting } from "./settle"

const TRIES = 4
/** The current transaction and the rooms it has locked, so that nested calls join it. */
const underWay = new AsyncLocalStorage<{ tx: Tx; rooms: Set<string> }>()

/**
 * Every change of room holds runs in this transaction. Before it commits, it settles the rooms that were locked with
 * lockRooms: contested holds get a room that has become free. A nested call joins the outer transaction.
 *
 * Locks are taken in one order: venues, events, rooms, then the rows of holds.
 *
 * When the database refuses an overlap, the work is retried; it then sees the other hold and can name it. Deadlocks are
 * retried by `inTransaction`. If all tries of either fail, the refusal comes from `holder`, else from the database's
 * error, else it is `room_contended`.
 */
export async function ledgerTransaction<T, R extends Refusal>(
  work: (tx: Tx) => Promise<Outcome<T, R>>,
  { holder }: { holder?: () => Promise<R | null> } = {},
): Promise<Outcome<T, R | HoldRefusal>> {
  const outer = underWay.getStore()
  if (outer) return work(outer.tx)
  let last: unknown
  for (let tries = 1; tries <= TRIES; tries += 1) {
    try {
      return await inTransaction((tx) => settledAfter(tx, work))
    } catch (error) {
      last = error
      if (isDeadlock(error)) break
      if (!isExclusionViolation(error)) throw error
    }
  }
  return { ok: false, refusal: (await holder?.()) ?? (await holderNamedBy(last)) ?? { code: "room_contended" } }
}

async function settledAfter<O extends Outcome<unknown>>(tx: Tx, work: (tx: Tx) => Promise<O>): Promise<O> {
  const rooms = new Set<string>()
  const outcome = await underWay.run({ tx, rooms }, () => work(tx))
  if (outcome.ok && rooms.size > 0) await settleWaiting(tx, rooms)
  return outcome
}

/** Lets `work` change holds in a transaction that may not be a ledgerTransaction. It must write no hold that could be refused. */
export async function settlingRooms(tx: Tx, work: () => Promise<void>): Promise<void> {
  if (underWay.getStore()) return work()
  await settledAfter(tx, async () => accept(await work()))
}

/**
 * Locks the rooms until the transaction ends, always in the same order, so that writers take turns and cannot deadlock.
 * Call this inside a ledgerTransaction before writing any hold of a room; the transaction settles these rooms at its
 * end. Raises the revision of the rooms, so that nothing is written that was judged before (takeTime).
 */
export async function lockRooms(tx: Tx, roomIds: Iterable<string>): Promise<void> {
  const open = underWay.getStore()
  if (!open) throw new Error("Rooms are locked inside a ledgerTransaction, which settles them at its end.")
  const ids = [...new Set(roomIds)].filter((id) => !open.rooms.has(id)).sort()
  if (ids.length === 0) return
  for (const id of ids) open.rooms.add(id)
  await tx.$executeRaw(locksOf(ids, "alone"))
  await tx.$executeRaw`UPDATE "Room" SET revision = revision + 1 WHERE id = ANY(${ids})`
}

/** True inside a ledgerTransaction, which settles the rooms it has locked. */
export const settlesRooms = (): boolean => underWay.getStore() !== undefined

/** A SELECT that locks the rooms in this order until the transaction ends: alone, or shared with others that share. */
export function locksOf(sortedIds: readonly string[], kind: "alone" | "shared"): Prisma.Sql {
  const lock = Prisma.raw(kind === "alone" ? "pg_advisory_xact_lock" : "pg_advisory_xact_lock_shared")
  const keys = sortedIds.map((id) => `ROOM:${id}`)
  // The sorted subquery is not merged into the outer query, so the rows are locked in its order.
  return Prisma.sql`
    SELECT ${lock}(hashtextextended(wanted.key, 0))
    FROM (SELECT key FROM unnest(${keys}::text[]) WITH ORDINALITY AS k(key, n) ORDER BY n) AS wanted`
}
