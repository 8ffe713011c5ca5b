import fc from "fast-check"
import { expect, test } from "vitest"
import { fenOf, sharesOf, yuanText } from "@/lib/kernel/money"

test.each([
  ["80", 8000],
  ["￥８０元", 8000],
  ["1,200.5", 120050],
  ["1，200.50 元", 120050],
  ["0.07", 7],
  [".5", 50],
  ["19.99", 1999],
  ["-36", -3600],
  ["-0", 0],
  ["12.300", 1230],
  ["12.345", null],
  ["1,20", null],
  ["1e3", null],
  ["1.2万", null],
  ["", null],
  ["元", null],
  ["20000000.01", null],
])("%j is %j fen", (typed, fen) => expect(fenOf(typed)).toBe(fen))

test("an amount is read back from its text", () => {
  const amounts = fc.integer({ min: -2e9, max: 2e9 })
  fc.assert(
    fc.property(amounts, (fen) => void expect(fenOf(yuanText(fen, "zh-CN"))).toBe(fen)),
    { seed: 1 },
  )
})

test("shares add up to the amount, and none is a fen from its proportion", () => {
  const weights = fc.array(fc.integer({ min: 1, max: 500 }), { minLength: 1, maxLength: 9 })
  fc.assert(
    fc.property(fc.integer({ min: -1e7, max: 1e7 }), weights, (fen, given) => {
      const shares = sharesOf(fen, given)
      const whole = given.reduce((a, b) => a + b)
      expect(shares.reduce((a, b) => a + b)).toBe(fen)
      for (const [at, share] of shares.entries()) expect(Math.abs(share - (fen * given[at]) / whole)).toBeLessThan(1)
    }),
    { seed: 1 },
  )
})
