import { afterEach, expect, test, vi } from "vitest"
import { clock, clockAhead, shareClock } from "@/lib/platform/clock"

afterEach(() => {
  shareClock(0)
  vi.useRealTimers()
})

test("a process that is given another's lead shows that one's time, and passes the same lead on", () => {
  vi.useFakeTimers({ now: new Date("2026-12-01T00:00:00Z") })
  shareClock(3 * 86_400_000)
  expect(clock.now()).toEqual(new Date("2026-12-04T00:00:00Z"))
  expect(clockAhead()).toBe(3 * 86_400_000)
})
