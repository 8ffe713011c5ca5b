import { expect, test } from "vitest"
import { overlaps } from "@/lib/kernel/interval"
import type { RoomFacts } from "@/lib/schedule/bookings/rules/facts"
import { isOpen } from "@/lib/schedule/bookings/rules/opening"
import { rateLimit } from "@/lib/workflows/api/rules/rate"
import { freeTimesOf } from "@/lib/workflows/api/rules/times"
import { pickerOf, randomOf } from "@/tests/support/random"

test("a key is refused beyond its limit until its minute is over, and other keys are not", () => {
  const ask = rateLimit(2)
  expect([ask("a", 0), ask("a", 1), ask("a", 20_500), ask("b", 20_500), ask("a", 60_000)]).toEqual([
    { allowed: true, remaining: 1, seconds: 60 },
    { allowed: true, remaining: 0, seconds: 60 },
    { allowed: false, remaining: 0, seconds: 40 },
    { allowed: true, remaining: 1, seconds: 60 },
    { allowed: true, remaining: 1, seconds: 60 },
  ])
})

test("a quarter of an hour is offered exactly when a booking of it would be judged open and free", () => {
  const office = { zone: "Asia/Shanghai", ownDays: {} }
  const friday = Date.parse("2026-09-11T03:00:00Z") / 60_000
  const seen = new Set<boolean>()
  for (let seed = 0; seed < 30; seed += 1) {
    const random = randomOf(seed)
    const pick = pickerOf(random)
    const [opensAt, closesAt] = pick([
      [0, 1440],
      [480, 1080],
      [1200, 120],
    ])
    const margins = { setUpMinutes: pick([0, 30]), clearAwayMinutes: pick([0, 15]) }
    const room = { opensAt, closesAt, openDays: pick(["ALL", "WORKDAYS"]), ...margins } as RoomFacts
    const holds = [1, 2, 3].map(() => friday + 15 * random(380)).map((from) => ({ from, to: from + 90 }))
    const free = freeTimesOf(room, holds, { from: friday, to: friday + 4 * 1440 }, office)
    const wrong: number[] = []
    for (let from = friday; from < friday + 4 * 1440; from += 15) {
      const needed = { from: from - room.setUpMinutes, to: from + 15 + room.clearAwayMinutes }
      const fits =
        isOpen(room, { from, to: from + 15 }, office.zone, {}) && !holds.some((hold) => overlaps(hold, needed))
      if (fits !== free.some((time) => time.from <= from && from + 15 <= time.to)) wrong.push(from)
      seen.add(fits)
    }
    expect(wrong, `seed ${seed}`).toEqual([])
  }
  expect(seen.size).toBe(2)
})
