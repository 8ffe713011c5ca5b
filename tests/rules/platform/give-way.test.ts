import { setImmediate as nextTurn } from "node:timers/promises"
import { afterEach, beforeEach, expect, test, vi } from "vitest"
import { giveRightOfWay, giveWay } from "@/lib/platform/give-way"
import { asJob } from "@/lib/platform/running-job"

beforeEach(() => vi.useFakeTimers({ toFake: ["setTimeout"] }))
afterEach(() => vi.useRealTimers())

async function settle() {
  for (let turn = 0; turn < 5; turn++) await nextTurn()
}

test("while a request is open, the steps of all jobs pass one at a time, and afterwards at once", async () => {
  let answer = () => {}
  const request = giveRightOfWay(new Promise((end) => (answer = end)))
  const passed = []
  const steps = [1, 2, 3].map((step) => asJob(giveWay).then(() => passed.push(step)))
  await giveWay()
  await settle()
  expect(passed).toEqual([])
  vi.runOnlyPendingTimers()
  await settle()
  expect(passed).toEqual([1])
  answer()
  await request
  vi.runOnlyPendingTimers()
  await Promise.all(steps)
  expect([passed, vi.getTimerCount()]).toEqual([[1, 2, 3], 0])
})
