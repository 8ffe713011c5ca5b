import { setTimeout as pause } from "node:timers/promises"
import type { PrismaPg } from "@prisma/adapter-pg"
import { type Breakdown, breakdownOf } from "./db-errors"

/** A database that was restarted answers again within seconds; after ten, people want to know (milliseconds). */
const WAITS = [100, 200, 400, 800, 1500, 3000, 4000]

async function patiently<T>(work: () => Promise<T>, repeatable: readonly Breakdown[]): Promise<T> {
  for (const wait of WAITS) {
    try {
      return await work()
    } catch (error) {
      const breakdown = breakdownOf(error)
      if (!breakdown || !repeatable.includes(breakdown)) throw error
      await pause(wait)
    }
  }
  return work()
}

/**
 * Wraps the adapter so that questions wait while the database restarts or has no connection left. What was not taken is
 * put again; what may have been carried out only if it reads. Questions inside a transaction are not repeated here
 * (inTransaction).
 */
export function patient(adapter: PrismaPg): PrismaPg {
  const connect = adapter.connect.bind(adapter)
  adapter.connect = async () => {
    const connected = await connect()
    const { queryRaw, executeRaw, startTransaction } = connected
    const reads = (sql: string): boolean => /^\s*(\/\* \w+ \*\/\s*)?SELECT\b/i.test(sql)
    connected.queryRaw = (query) =>
      patiently(() => queryRaw.call(connected, query), reads(query.sql) ? ["away", "lost"] : ["away"])
    connected.executeRaw = (query) => patiently(() => executeRaw.call(connected, query), ["away"])
    connected.startTransaction = (level) => patiently(() => startTransaction.call(connected, level), ["away", "lost"])
    return connected
  }
  return adapter
}
