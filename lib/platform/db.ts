import { AsyncLocalStorage } from "node:async_hooks"
import { createHash } from "node:crypto"
import { PrismaPg } from "@prisma/adapter-pg"
import type { Pool } from "pg"
import { Prisma, PrismaClient } from "@/lib/generated/prisma/client"
import type { Outcome, Refusal } from "@/lib/kernel/outcome"
import { watchPool } from "./database-presence"
import { breakdownOf, isDeadlock } from "./db-errors"
import { skipEmptyRelations } from "./empty-relations"
import { HANGS_AFTER } from "./hangs"
import { log, reasonOf } from "./log"
import { queriesInTurn } from "./one-at-a-time"
import { patient } from "./patient"
import { CONNECT_TIMEOUT, poolConfig } from "./postgres/connection"
import { detachedClient } from "./postgres/detached-client"
import { PerhapsSaved } from "./trouble"

export type Tx = Prisma.TransactionClient

/**
 * A raw statement that starts with this is parsed and planned once per connection. For long statements that run often:
 * planning takes longer than running them. They must not return `*` of a table, because a migration would change what they return.
 */
export const PREPARED = Prisma.raw("/* prepared */")
const nameOfStatement = ({ sql }: { sql: string }): string =>
  sql.trimStart().startsWith(PREPARED.sql) ? createHash("sha1").update(sql).digest("hex") : ""

/** `outside`: runs something in the context in which the client was made, and not in that of the present request. */
type Shared = { url: string; client: PrismaClient; outside: ReturnType<typeof AsyncLocalStorage.snapshot>; pool?: Pool }
const shared = globalThis as typeof globalThis & { huiwuPrisma?: Shared }

/** For every transaction. Prisma's own two and five seconds are passed in any rush. */
const transactionOptions = { maxWait: CONNECT_TIMEOUT, timeout: HANGS_AFTER }

/** The address of this process's database. */
export function databaseUrl(): string {
  const url = process.env.DATABASE_URL
  if (!url)
    throw new Error("DATABASE_URL is not set: start the program with `npm start`, `npm run dev` or `npm run demo`.")
  return url
}

function connected(): Shared {
  const url = databaseUrl()
  if (shared.huiwuPrisma?.url !== url) {
    const max = Number(process.env.DATABASE_POOL ?? 10)
    const outside = AsyncLocalStorage.snapshot()
    const Client = detachedClient(outside)
    const pool = poolConfig(url, { Client, max, keepAlive: true, connectionTimeoutMillis: CONNECT_TIMEOUT })
    const driver = new PrismaPg(pool, { statementNameGenerator: nameOfStatement })
    const adapter = queriesInTurn(skipEmptyRelations(patient(driver)), (made) => {
      watchPool(made)
      if (shared.huiwuPrisma) shared.huiwuPrisma.pool = made
    })
    shared.huiwuPrisma = {
      url,
      // The other error formats capture a stack trace for every query.
      client: new PrismaClient({ adapter, transactionOptions, errorFormat: "minimal" }),
      outside,
    }
  }
  return shared.huiwuPrisma
}

/** The database client of this process. DATABASE_URL is read on first use; the launcher or the test set-up sets it. */
export const db = (): PrismaClient => connected().client

type TransactionOptions = { timeout?: number; maxWait?: number; isolationLevel?: Prisma.TransactionIsolationLevel }

/**
 * Runs `work` in one transaction, which commits unless it throws. Stores use `inTransaction`. The client remembers its last hundred
 * transactions, each with the context in which it ended. So they begin and end outside the request, or a hundred requests would stay
 * in memory with all that they have read.
 */
export function transaction<T>(work: (tx: Tx) => Promise<T>, options?: TransactionOptions): Promise<T> {
  const { client, outside } = connected()
  const inRequest = AsyncLocalStorage.snapshot()
  return outside(() => client.$transaction((tx) => inRequest(work, tx), options))
}

/** How many connections there are, how many of them have nothing to do, and how many questions wait for one. */
export function poolLoad(): { open: number; idle: number; waiting: number } {
  const pool = shared.huiwuPrisma?.pool
  return { open: pool?.totalCount ?? 0, idle: pool?.idleCount ?? 0, waiting: pool?.waitingCount ?? 0 }
}

/** Closes the client (tests, command line). */
export async function closeDb(): Promise<void> {
  await shared.huiwuPrisma?.client.$disconnect()
  shared.huiwuPrisma = undefined
}

class RefusedInTransaction extends Error {
  constructor(readonly refusal: Refusal) {
    super(refusal.code)
  }
}

/** What a caller has a store ask in its transaction, before it writes. */
export type Precondition = (tx: Tx) => Promise<Outcome<null>>

const lastChecks = new WeakMap<Tx, (() => Promise<Outcome<null>>)[]>()

/**
 * Has `inTransaction` ask `check` when the work is done. Its refusal rolls all back, and is returned in place of the work's outcome.
 * A check may add another.
 */
export function beforeCommit(tx: Tx, check: () => Promise<Outcome<null>>): void {
  const checks = lastChecks.get(tx) ?? []
  checks.push(check)
  lastChecks.set(tx, checks)
}

/** `beforeCommit` at the end of the line, after the checks that are registered later. */
export function lastBeforeCommit(tx: Tx, check: () => Promise<Outcome<null>>): void {
  beforeCommit(tx, async () => {
    beforeCommit(tx, check)
    return { ok: true, value: null }
  })
}

/** How often work is begun when the database ends it in the middle. */
const TRIES = 3

/** Runs a store's transaction with more work around it. `commit` opens one transaction, and may be called again after a refusal. */
export type Around = (work: Work, commit: (work: Work) => Promise<Outcome<unknown>>) => Promise<Outcome<unknown>>
type Work = (tx: Tx) => Promise<Outcome<unknown>>

const surrounding = new AsyncLocalStorage<{ around?: Around }>()

/** Passes each `inTransaction` of `write` through `around`. Timers that `write` starts are not affected once it has returned. */
export async function aroundTransactions<T>(around: Around, write: () => Promise<T>): Promise<T> {
  const scope: { around?: Around } = { around }
  try {
    return await surrounding.run(scope, write)
  } finally {
    scope.around = undefined
  }
}

/**
 * Runs `work` in one transaction. An accepted outcome commits. A refusal rolls back and is returned. An exception rolls
 * back and is rethrown. When the database breaks a deadlock, or the connection ends before it was told to commit, the work is
 * done again, so it must keep nothing outside the transaction. When the connection ends while committing, PerhapsSaved is thrown.
 */
export async function inTransaction<O extends Outcome<unknown>>(
  work: (tx: Tx) => Promise<O>,
  options: { timeoutMs?: number } = {},
): Promise<O> {
  const { around } = surrounding.getStore() ?? {}
  if (!around) return commitWork(work, options)
  return (await around(work, (whole) => surrounding.run({}, () => commitWork(whole, options)))) as O
}

async function commitWork<O extends Outcome<unknown>>(
  work: (tx: Tx) => Promise<O>,
  options: { timeoutMs?: number },
): Promise<O> {
  for (let tries = 1; ; tries += 1) {
    let at: "before" | "working" | "committing" = "before"
    try {
      return await transaction(
        async (tx) => {
          at = "working"
          const outcome = await work(tx)
          if (!outcome.ok) throw new RefusedInTransaction(outcome.refusal)
          for (const check of lastChecks.get(tx) ?? []) {
            const checked = await check()
            if (!checked.ok) throw new RefusedInTransaction(checked.refusal)
          }
          at = "committing"
          return outcome
        },
        { timeout: options.timeoutMs ?? transactionOptions.timeout },
      )
    } catch (error) {
      // This is the refusal that `work` returned, so it has the type `work` declares.
      if (error instanceof RefusedInTransaction) return { ok: false, refusal: error.refusal } as O
      if (!mayRepeat(error, at) || tries === TRIES) throw error
      log.warn("transaction.again", { reason: reasonOf(error) })
    }
  }
}

/** Whether the work has to be done again because nothing of it was saved. */
function mayRepeat(error: unknown, at: string): boolean {
  if (isDeadlock(error)) return true
  const breakdown = breakdownOf(error)
  if (breakdown === "lost" && at === "committing") throw new PerhapsSaved(reasonOf(error))
  return at !== "before" && (breakdown === "lost" || breakdown === "away")
}
