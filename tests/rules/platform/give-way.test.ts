import { setImmediate as nextTurn } from "node:timers/promises"
import { expect, test, vi } from "vitest"
import { giveWay, withRightOfWay } from "@/lib/platform/give-way"
import { asJob } from "@/lib/platform/running-job"

const pauses = vi.hoisted(() => [])
vi.mock("node:timers/promises", async (original) => ({
  ...(await original()),
  setTimeout: () => new Promise((end) => pauses.push(end)),
}))

async function settle() {
  for (let turn = 0; turn < 5; turn++) await nextTurn()
}

test("while a user writes, the steps of all jobs pass one at a time, and afterwards at once", async () => {
  let commit = () => {}
  const write = withRightOfWay(() => new Promise((end) => (commit = end)))
  const passed = []
  const steps = [1, 2, 3].map((step) => asJob(giveWay).then(() => passed.push(step)))
  await giveWay()
  await settle()
  expect(passed).toEqual([])
  pauses.shift()()
  await settle()
  expect(passed).toEqual([1])
  commit()
  await write
  pauses.shift()()
  await Promise.all(steps)
  expect([passed, pauses]).toEqual([[1, 2, 3], []])
})

test("a job does not give way to its own write, nor to one that has failed", async () => {
  await expect(withRightOfWay(() => Promise.reject(new Error("lost")))).rejects.toThrow("lost")
  await asJob(() => withRightOfWay(giveWay))
  expect(pauses).toEqual([])
})
