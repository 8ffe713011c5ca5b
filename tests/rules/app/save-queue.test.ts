import { beforeEach, describe, expect, it } from "vitest"
import { makeSaveQueue, type SaveOptions } from "@/components/ui/saving/save-queue"

/** Steps add a number; the server answers with its revision, or refuses. */
type Step = { add: number }
let waiting: { step: Step; answer: (revision: number | null) => void }[] = []
let doors: SaveOptions<Step, number>
let read = 0

beforeEach(() => {
  waiting = []
  read = 0
  doors = {
    save: (step) => new Promise((answer) => waiting.push({ step, answer })),
    isRead: (revision) => revision <= read,
  }
})
const settled = () => new Promise((resolve) => setImmediate(resolve))
/** Answers the only question the server has been asked. */
async function answer(revision: number | null): Promise<number> {
  await settled()
  expect(waiting).toHaveLength(1)
  const [asked] = waiting.splice(0)
  asked?.answer(revision)
  await settled()
  return asked?.step.add ?? Number.NaN
}
const queueOf = () => {
  const queue = makeSaveQueue(() => doors)
  return { queue, sent: () => queue.get().map(({ step }) => step.add) }
}

describe("steps", () => {
  it("are shown at once, sent one after the other, and shown until the page has read them", async () => {
    const { queue, sent } = queueOf()
    const saved = [queue.make({ add: 1 }), queue.make({ add: 2 })]
    expect(sent()).toEqual([1, 2])
    expect(await answer(1)).toBe(1)
    expect(sent()).toEqual([1, 2])
    read = 1
    expect(await answer(2)).toBe(2)
    expect(sent()).toEqual([2])
    expect(await Promise.all(saved)).toEqual([1, 2])
  })
  it("disappear alone when they are refused", async () => {
    const { queue, sent } = queueOf()
    const refused = queue.make({ add: 1 })
    void queue.make({ add: 2 })
    await answer(null)
    expect(await refused).toBeNull()
    expect(sent()).toEqual([2])
    await answer(1)
  })
  it("tell whoever listens, until they no longer do", async () => {
    const { queue } = queueOf()
    let heard = 0
    const forget = queue.subscribe(() => heard++)
    void queue.make({ add: 1 })
    forget()
    await answer(1)
    expect(heard).toBe(1)
  })
})

describe("what is made elsewhere", () => {
  it("waits for the steps before it, goes before those after it, and is shown like them", async () => {
    const { queue, sent } = queueOf()
    const order: number[] = []
    void queue.make({ add: 1 }).then(() => order.push(1))
    void queue.inTurn(async () => {
      order.push(-1)
      return { step: { add: -1 }, answer: 2 }
    })
    void queue.make({ add: 5 })
    await answer(1)
    expect(order).toEqual([1, -1])
    expect(sent()).toEqual([1, -1, 5])
    await answer(3)
    await queue.inTurn(async () => null)
    expect(sent()).toEqual([1, -1, 5])
  })
})
