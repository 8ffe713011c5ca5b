import fc from "fast-check"
import { expect, test } from "vitest"
import { noLongerWaiting, type RoomTime } from "@/lib/core/holds/rules/waiting"
import { overlaps } from "@/lib/kernel/interval"

const hold = (from: number, to: number, roomId = "甲"): RoomTime => ({ roomId, from, to })

test.each([
  ["nobody is in the way", [hold(9, 10)], [], [hold(9, 10)]],
  ["somebody is", [hold(9, 10)], [hold(9, 11)], []],
  ["back to back", [hold(9, 10)], [hold(8, 9), hold(10, 11)], [hold(9, 10)]],
  ["another room", [hold(9, 10)], [hold(9, 10, "乙")], [hold(9, 10)]],
  ["the first of two that want the same", [hold(9, 11), hold(10, 12)], [], [hold(9, 11)]],
  ["one that does not get it blocks nobody", [hold(9, 11), hold(10, 12)], [hold(8, 10)], [hold(10, 12)]],
])("%s", (_, waiting, standing, settled) => {
  expect(noLongerWaiting(waiting, standing)).toEqual(settled)
})

test("afterwards nobody overlaps who has a room, and whoever still waits has somebody in the way", () => {
  const some = fc.array(
    fc.record({ roomId: fc.constantFrom("甲", "乙"), from: fc.nat(20), length: fc.integer({ min: 1, max: 6 }) }),
    { maxLength: 12 },
  )
  const clash = (a: RoomTime, b: RoomTime) => a.roomId === b.roomId && overlaps(a, b)
  fc.assert(
    fc.property(some, some, (some, others) => {
      const times = (list: typeof some) => list.map(({ roomId, from, length }) => hold(from, from + length, roomId))
      const standing = noLongerWaiting(times(others), [])
      const waiting = times(some)
      const settled = noLongerWaiting(waiting, standing)
      const having = [...standing, ...settled]
      expect(having.filter((a, i) => having.some((b, j) => i < j && clash(a, b)))).toEqual([])
      const left = waiting.filter((one) => !settled.includes(one))
      expect(left.filter((one) => !having.some((other) => clash(one, other)))).toEqual([])
    }),
  )
})
