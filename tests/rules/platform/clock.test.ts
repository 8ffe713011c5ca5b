import { afterEach, expect, test } from "vitest"
import { clock, followClock } from "@/lib/platform/clock"

const HOUR = 3_600_000
const apart = (): number => Math.round((clock.now().getTime() - Date.now()) / 1000)

afterEach(() => followClock(Date.now()))

test("a server whose clock is wrong goes by the database's, and keeps its own when they agree", () => {
  const before = apart()
  followClock(Date.now() + HOUR)
  expect(apart() - before).toBe(3600)
  followClock(Date.now() - HOUR)
  expect(apart() - before).toBe(-3600)
  followClock(Date.now() + 500)
  expect(Math.abs(apart() - before)).toBe(0)
})
