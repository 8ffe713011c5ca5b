import { setImmediate as nextTurn } from "node:timers/promises"
import { expect, test, vi } from "vitest"
import { giveRightOfWay, giveWay } from "@/lib/platform/give-way"
import { asJob } from "@/lib/platform/running-job"

const pauses = vi.hoisted(() => [])
vi.mock("node:timers/promises", async (original) => ({
  ...(await original()),
  setTimeout: () => new Promise((end) => pauses.push(end)),
}))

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
  pauses.shift()()
  await settle()
  expect(passed).toEqual([1])
  answer()
  await request
  pauses.shift()()
  await Promise.all(steps)
  expect([passed, pauses]).toEqual([[1, 2, 3], []])
})
