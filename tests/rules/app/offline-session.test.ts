import { expect, it } from "vitest"
import { type OfflineOutside, OfflineSession } from "@/components/workflows/offline/session"
import { OFFLINE_BATCH, type Queued } from "@/lib/kernel/offline"

/** A phone whose network can be spoilt, and a server that takes each nonce once and refuses numbers below zero. */
function phone() {
  const world = { network: "up" as "up" | "down" | "losesAnswers" | "gone", time: 1000 }
  const taken = new Map<string, number>()
  const kept = new Map<string, unknown>()
  const queue = new Map<string, Queued<number>>()
  const outside: OfflineOutside<number[], number> = {
    read: () => ({ wall: world.time, steady: world.time }),
    async send({ entries }) {
      if (world.network === "down") throw new Error("offline")
      if (world.network === "gone") return "gone"
      for (const { nonce, deed } of entries) if (deed >= 0) taken.set(nonce, deed)
      if (world.network === "losesAnswers") throw new Error("offline")
      const refused = entries.filter(({ deed }) => deed < 0).map(({ nonce }) => ({ nonce, refusal: { code: "low" } }))
      return { now: world.time, view: [...taken.values()], refused }
    },
    storage: {
      get: async (key) => kept.get(key) as never,
      put: async (key, value) => kept.set(key, value),
      forget: async () => kept.clear(),
      // IndexedDB sorts by nonce, not by time.
      queued: async () => [...queue.values()].sort((a, b) => a.nonce.localeCompare(b.nonce)),
      enqueue: async (entries) => entries.map((entry) => queue.set(entry.nonce, entry)),
      dequeue: async (entries) => entries.map(({ nonce }) => queue.delete(nonce)),
    },
  }
  const open = async () => {
    const session = new OfflineSession(outside)
    await session.start()
    return session
  }
  return { world, open }
}

it("sends what a closed page left, once and in its order, also when answers get lost", async () => {
  const { world, open } = phone()
  const first = await open()
  world.network = "down"
  const deeds = Array.from({ length: OFFLINE_BATCH + 5 }, (_, index) => index)
  for (const deed of deeds) await first.record(deed)
  await first.sync()
  world.network = "losesAnswers"
  const second = await open()
  expect(second.state).toMatchObject({ online: false, view: [], pending: { length: deeds.length } })
  world.network = "up"
  await second.sync()
  await second.sync()
  expect(second.state).toMatchObject({ online: true, view: deeds, pending: [] })
})

it("keeps a refused entry over a reload until it is dismissed, and sends those behind it", async () => {
  const { open } = phone()
  const first = await open()
  const { nonce } = await first.record(-1)
  await first.record(2)
  await first.sync()
  const second = await open()
  expect(second.state).toMatchObject({ view: [2], pending: [], refused: [{ deed: -1, refusal: { code: "low" } }] })
  await second.dismiss(nonce)
  expect((await open()).state.refused).toEqual([])
})

it("forgets the view of a withdrawn link, and keeps its queue", async () => {
  const { world, open } = phone()
  const first = await open()
  world.network = "gone"
  await first.record(1)
  await first.sync()
  world.network = "down"
  expect((await open()).state).toMatchObject({ view: null, pending: [{ deed: 1 }] })
})
