import { expect, test, vi } from "vitest"
import { oncePer, whileSame } from "@/lib/kernel/recent"

test("a value is made once for an object, and again for an equal one", () => {
  const make = vi.fn((list: number[]) => list.length)
  const lengthOf = oncePer(make)
  const list = [1, 2]
  expect([list, list, [1, 2]].map(lengthOf)).toEqual([2, 2, 2])
  expect(make).toHaveBeenCalledTimes(2)
})

test("a value is made again when its input differs, or has another anchor or none", () => {
  type Input = { people: { name: string }[]; row: number }
  const make = vi.fn(({ people, row }: Input) => `${people.map(({ name }) => name)} ${row}`)
  const describe = whileSame(({ people }: Input) => people[0], make)
  const first = { name: "甲" }
  const steps: [Input, string, number][] = [
    [{ people: [first, { name: "乙" }], row: 1 }, "甲,乙 1", 1],
    [{ people: [first, { name: "乙" }], row: 1 }, "甲,乙 1", 1],
    [{ people: [first, { name: "丙" }], row: 1 }, "甲,丙 1", 2],
    [{ people: [first], row: 1 }, "甲 1", 3],
    [{ people: [first], row: 2 }, "甲 2", 4],
    [{ people: [first], row: 1 }, "甲 1", 4],
    [{ people: [{ ...first }], row: 1 }, "甲 1", 5],
    [{ people: [], row: 1 }, " 1", 6],
    [{ people: [], row: 1 }, " 1", 7],
  ]
  for (const [input, value, calls] of steps) expect([describe(input), make.mock.calls.length]).toEqual([value, calls])
})
