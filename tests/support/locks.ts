import { expect } from "vitest"
import { closeDb, db } from "@/lib/platform/db"

const PATIENCE = { timeout: 60_000, interval: 10 }

async function otherConnections(): Promise<{ open: number; waiting: number }> {
  const [row] = await db().$queryRaw<{ open: number; waiting: number }[]>`
    SELECT count(*)::int AS open, count(*) FILTER (WHERE wait_event_type = 'Lock')::int AS waiting
    FROM pg_stat_activity
    WHERE datname = current_database() AND backend_type = 'client backend' AND pid <> pg_backend_pid()`
  return row ?? { open: 0, waiting: 0 }
}

/** Waits until so many connections wait for a lock. */
export const untilWaiting = async (count: number): Promise<void> =>
  await expect.poll(async () => (await otherConnections()).waiting, PATIENCE).toBe(count)

/** The deadlocks this database has broken so far. Ends all connections first, because each reports its count only now and then. */
export async function deadlocks(): Promise<number> {
  await closeDb()
  await expect.poll(async () => (await otherConnections()).open, PATIENCE).toBe(0)
  const [row] = await db().$queryRaw<{ deadlocks: number }[]>`
    SELECT deadlocks::int FROM pg_stat_database WHERE datname = current_database()`
  return row?.deadlocks ?? -1
}

/** A point at which one piece of work stops (`pass`) until the test lets it go on (`open`). */
export function barrier(): { pass: () => Promise<void>; reached: Promise<void>; open: () => void } {
  let arrive = (): void => undefined
  let open = (): void => undefined
  const reached = new Promise<void>((resolve) => {
    arrive = resolve
  })
  const opened = new Promise<void>((resolve) => {
    open = resolve
  })
  const pass = (): Promise<void> => {
    arrive()
    return opened
  }
  return { pass, reached, open }
}
