// Servers share one advisory lock in their database, and a command that replaces the data takes it alone. So they find each other
// whatever machine and data directory they use.

import { hostname } from "node:os"
import { setTimeout as pause } from "node:timers/promises"
import type { Client } from "pg"
import { enumerated } from "@/lib/kernel/listed"
import { connect, withClient } from "@/lib/platform/postgres/connection"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"

const SERVING_LOCK = 4_811_006
/** How often a server uses its connection, and how soon it tries again after losing it (milliseconds). */
const HEARTBEAT = 10_000
const RETRY = 500
/** The database ends a connection that is silent for this long, so a machine that lost power does not keep the lock. */
const SILENCE = "60s"

const nameConnection = (client: Client): Promise<unknown> =>
  client.query("SELECT set_config('application_name', $1, false)", [`huiwu@${hostname()}`])

/** A connection that shares the lock. Throws while a command has the lock to itself. */
async function shareLock(url: string): Promise<Client> {
  const client = await connect(url, { connectionTimeoutMillis: HEARTBEAT, query_timeout: HEARTBEAT })
  try {
    await nameConnection(client)
    await client.query(`SET idle_session_timeout = '${SILENCE}'`)
    if ((await client.query("SELECT WHERE pg_try_advisory_lock_shared($1)", [SERVING_LOCK])).rowCount) return client
    throw new LauncherError(
      "该数据库正在恢复或修正，请在完成后启动。",
      "This database is being restored or repaired. Start Huiwu when that has finished.",
    )
  } catch (error) {
    await client.end()
    throw error
  }
}

/** Marks the database as served until the returned function is called, and again after each restart or failover of the database. */
export async function markAsServed(url: string): Promise<() => Promise<void>> {
  let client = await shareLock(url)
  let isReleased = false
  const keep = (): void => {
    const kept = client
    const beat = (): unknown => kept.query("SELECT").catch(() => kept.end())
    const timer = setInterval(beat, HEARTBEAT).unref()
    kept.once("end", () => {
      clearInterval(timer)
      void regain()
    })
  }
  const regain = async (): Promise<void> => {
    while (!isReleased) {
      const next = await shareLock(url).catch(() => pause(RETRY, null, { ref: false }))
      if (!next) continue
      if (isReleased) return next.end()
      client = next
      return keep()
    }
  }
  keep()
  return () => {
    isReleased = true
    return client.end()
  }
}

async function refuseHolders(client: Client): Promise<never> {
  const { rows } = await client.query<{ name: string }>(
    `SELECT DISTINCT application_name AS name FROM pg_locks JOIN pg_stat_activity USING (pid)
     WHERE locktype = 'advisory' AND objid = $1 AND datname = current_database() ORDER BY 1`,
    [SERVING_LOCK],
  )
  const names = rows.map(({ name }) => name)
  throw new LauncherError(
    `数据库正在被会务程序使用（${enumerated(names)}）。请先停止所有实例。未写入任何内容。`,
    `The database is in use by a running Huiwu (${names.join(", ")}). Stop every instance first. Nothing was written.`,
  )
}

/** Runs `work` while no server uses the database, and keeps servers from starting meanwhile. Throws if one is running. */
export const withoutServers = <T>(url: string, work: () => Promise<T>): Promise<T> =>
  withClient(url, async (client) => {
    await nameConnection(client)
    await client.query("SET idle_session_timeout = 0")
    // The database needs a moment to notice that a server was killed.
    for (let tries = 0; tries < 10; tries++) {
      if ((await client.query("SELECT WHERE pg_try_advisory_lock($1)", [SERVING_LOCK])).rowCount) return work()
      await pause(150)
    }
    return refuseHolders(client)
  })
