import { Client, type PoolConfig } from "pg"

type Connected = (error: Error | null, client: Client) => void

/**
 * A client class for a pool, whose connections do not keep the request that opened them in memory. `pg` retains the async context
 * and the callback of `connect`, and Prisma retains the clients of its last hundred transactions, even closed ones.
 * `outside` runs a function in a context that belongs to no request.
 */
export function detachedClient(outside: <T>(work: () => T) => T): PoolConfig["Client"] {
  return class extends Client {
    override connect(): Promise<Client>
    override connect(callback: Parameters<Client["connect"]>[0]): void
    override connect(callback?: unknown): unknown {
      if (!callback) return outside(() => super.connect())
      const pending = [callback as Connected]
      const callOnce: Connected = (error, client) => pending.pop()?.(error, client)
      return outside(() => super.connect(callOnce))
    }
  }
}
