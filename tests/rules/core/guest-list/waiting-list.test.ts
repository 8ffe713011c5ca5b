import { expect, test } from "vitest"
import { type Claim, settleClaims } from "@/lib/core/guest-list/rules/waiting-list"
import { randomOf } from "@/tests/support/random"

const claim = (id: string, optionId: string, more: Partial<Claim> = {}): Claim => ({
  ...{ id, optionId, places: 1, isWaiting: false, isAway: false, isNew: false, replacesId: null, isLate: false },
  ...more,
})
const exchange = (who: string, from: string, to: string, more: Partial<Claim> = {}): Claim[] => [
  claim(`${who} has`, from),
  claim(`${who} wants`, to, { isWaiting: true, replacesId: `${who} has`, ...more }),
]

test("three people who wait for each other's places exchange them", () => {
  const claims = [...exchange("ann", "a", "b"), ...exchange("tom", "b", "c"), ...exchange("eve", "c", "a")]
  expect(settleClaims(claims).placed).toEqual(new Set(["ann wants", "tom wants", "eve wants"]))
})

test("nobody is moved once a session has begun, unless they have just asked", () => {
  expect(settleClaims(exchange("ann", "a", "b", { isLate: true })).placed).toEqual(new Set(["ann has"]))
  expect(settleClaims(exchange("ann", "a", "b", { isLate: true, isNew: true })).placed).toEqual(new Set(["ann wants"]))
})

test("whoever had a place has exactly one afterwards, no limit is passed, and nobody waits for a free place", () => {
  const random = randomOf(7)
  let exchanges = 0
  for (let round = 0; round < 300; round++) {
    const holders = Array.from({ length: 8 }, (_, at) => ({ who: `p${at}`, from: at % 4, to: random(4) }))
    const places = [0, 1, 2, 3].map(() => 2 + Number(random(5) === 0))
    const claims = [
      claim("early", "0", { isWaiting: true }),
      ...holders.flatMap(({ who, from, to }) => exchange(who, `${from}`, `${to}`).slice(0, from === to ? 1 : 2)),
    ].map((own) => ({ ...own, places: places[Number(own.optionId)] }))
    const { placed, released } = settleClaims(claims)
    for (const { who } of holders) expect([...placed].filter((id) => id.startsWith(who))).toHaveLength(1)
    for (const [option, limit] of places.entries()) {
      const own = claims.filter(({ id, optionId }) => optionId === `${option}` && !released.has(id))
      expect(own.filter(({ id }) => placed.has(id))).toHaveLength(Math.min(limit, own.length))
    }
    exchanges += released.size
  }
  expect(exchanges).toBeGreaterThan(300)
})
