import { expect, test, vi } from "vitest"
import { oncePer, Recent } from "@/lib/kernel/recent"

test("the entry that was not used for the longest time goes first", () => {
  const recent = new Recent<number>(2)
  recent.set("a", 1)
  recent.set("b", 2)
  recent.get("a")
  recent.set("c", 3)
  expect(["a", "b", "c"].map((key) => recent.get(key))).toEqual([1, undefined, 3])
})

test("a value is made once for an object, and again for an equal one", () => {
  const make = vi.fn((list: number[]) => list.length)
  const lengthOf = oncePer(make)
  const list = [1, 2]
  expect([list, list, [1, 2]].map(lengthOf)).toEqual([2, 2, 2])
  expect(make).toHaveBeenCalledTimes(2)
})
