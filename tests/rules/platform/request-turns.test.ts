import { setImmediate as settle } from "node:timers/promises"
import { expect, test } from "vitest"
import { requestTurns } from "@/lib/platform/request-turns"

/** A busy server whose clock and rests the test decides. */
function server() {
  const resting: (() => void)[] = []
  const begun: string[] = []
  let time = 0
  const takeTurn = requestTurns(
    () => new Promise((resolve) => resting.push(resolve)),
    () => time,
  )
  return {
    begun: () => settle().then(() => begun),
    rest: () => {
      for (const resolve of resting.splice(0)) resolve()
    },
    /** Sends a request. Returns what answers it after so many milliseconds. */
    send: (user: string, name: string): ((took: number) => void) => {
      let answer = (): void => undefined
      const answered = new Promise<void>((resolve) => {
        answer = resolve
      })
      void takeTurn(user, answered).then(() => begun.push(name))
      return (took) => {
        time += took
        answer()
      }
    },
  }
}

test("one user's requests begin one after another, another user's at once", async () => {
  const { send, begun } = server()
  const answer = send("a", "a1")
  send("a", "a2")
  send("a", "a3")
  send("b", "b1")
  expect(await begun()).toEqual(["a1", "b1"])
  answer(5)
  expect(await begun()).toEqual(["a1", "b1", "a2"])
})

test("after a heavy request, others are served before the same user's next", async () => {
  const { send, begun, rest } = server()
  const answer = send("a", "a1")
  send("a", "a2")
  await begun()
  answer(200)
  expect(await begun()).toEqual(["a1"])
  rest()
  expect(await begun()).toEqual(["a1", "a2"])
})

test("whoever sends one request after another never waits", async () => {
  const { send, begun } = server()
  const answer = send("a", "a1")
  await begun()
  answer(200)
  await begun()
  send("a", "a2")
  expect(await begun()).toEqual(["a1", "a2"])
})

test("a request that is never answered does not hold up the next", async () => {
  const takeTurn = requestTurns()
  await takeTurn("a", new Promise(() => undefined))
  await expect(takeTurn("a", Promise.resolve())).resolves.toBeUndefined()
})
