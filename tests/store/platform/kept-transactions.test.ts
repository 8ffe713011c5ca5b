import { AsyncLocalStorage } from "node:async_hooks"
import { setImmediate as nextTurn } from "node:timers/promises"
import { setFlagsFromString } from "node:v8"
import { runInNewContext } from "node:vm"
import { expect, test } from "vitest"
import { accept, refuse } from "@/lib/kernel/outcome"
import { closeDb, db, inTransaction, poolLoad } from "@/lib/platform/db"
import { freshDatabase } from "@/tests/support/database"

freshDatabase()

async function countAlive(requests) {
  await nextTurn()
  setFlagsFromString("--expose-gc")
  runInNewContext("gc")()
  return requests.filter((request) => request.deref()).length
}

test("a transaction works within its request, and does not keep it in memory afterwards", async () => {
  await db().user.count()
  const current = new AsyncLocalStorage<{ number: number }>()
  const requests: WeakRef<object>[] = []
  const seen: unknown[] = []
  for (let number = 0; number < 40; number++) {
    const request = { number }
    requests.push(new WeakRef(request))
    await current.run(request, () =>
      inTransaction(async (tx) => {
        await tx.user.count()
        seen.push(current.getStore()?.number)
        return number % 2 === 0 ? accept(null) : refuse({ code: "not_allowed" })
      }),
    )
  }
  expect(seen).toEqual(requests.map((_, number) => number))
  expect(await countAlive(requests)).toBeLessThan(5)
})

test("a connection does not keep the request that opened it in memory", async () => {
  await closeDb()
  await db().user.count()
  const current = new AsyncLocalStorage<object>()
  const requests = Array.from({ length: 8 }, () => new WeakRef({}))
  const query = async () => {
    await db().$executeRaw`SELECT pg_sleep(0.1)`
    return current.getStore() !== undefined
  }
  expect(await Promise.all(requests.map((request) => current.run(request.deref(), query)))).not.toContain(false)
  expect(poolLoad().open).toBeGreaterThan(4)
  // An idle connection's timer also keeps its last request, until the connection is used again or closed.
  await Promise.all(requests.map(query))
  expect(await countAlive(requests)).toBeLessThan(2)
})
