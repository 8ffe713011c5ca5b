import fc from "fast-check"
import { expect, test, vi } from "vitest"
import { run } from "@/lib/cli/due"
import { countPeriod, readPeriod } from "@/lib/core/office/rules/count-period"
import { workingDay } from "@/lib/core/office/rules/working-day"
import { dayAfter } from "@/lib/kernel/when/days"

test.each([
  ["2026-03-02", "10d", "2026-03-12", false, "start days"],
  ["2026-03-04", "10d", "2026-03-16", false, "start days moved"],
  ["2026-09-21", "10d", "2026-10-08", false, "start days moved"],
  // 10 October is a Saturday that is worked.
  ["2026-09-30", "10d", "2026-10-10", false, "start days"],
  ["2026-09-24", "6wd", "2026-10-10", false, "start holiday holiday worked workingDays"],
  ["2026-03-07", "1wd", "2026-03-09", false, "start workingDays"],
  ["2026-01-31", "2m", "2026-03-31", false, "start months"],
  ["2026-03-31", "1m", "2026-04-30", false, "start lastOfMonth"],
  ["2023-11-30", "3m", "2024-02-29", false, "start lastOfMonth"],
  // 28 February 2026 is a Saturday that is worked.
  ["2025-11-30", "3m", "2026-02-28", false, "start lastOfMonth"],
  ["2026-11-30", "3m", "2027-03-01", true, "start lastOfMonth moved provisional"],
  ["2026-12-30", "2wd", "2027-01-04", true, "start holiday workingDays provisional"],
])("%s and %s end on %s", (from, period, due, provisional, steps) => {
  const counted = countPeriod(from, readPeriod(period))
  expect({ ...counted, steps: counted.steps.map(({ step }) => step).join(" ") }).toEqual({ due, provisional, steps })
})

test.each([
  ["15WD", 15, "workingDays"],
  ["１５个工作日", 15, "workingDays"],
  ["三个月内", 3, "months"],
  ["两周", 14, "days"],
  ["半年", 6, "months"],
])("%s is read", (written, amount, unit) => expect(readPeriod(written)).toEqual({ amount, unit }))

test.each(["", "15", "0d", "-3d", "1.5m", "3h", "2小时", "121m", "3天后", "3m4d"])("“%s” is no period", (written) =>
  expect(readPeriod(written)).toBeNull(),
)

test("a period ends on a working day, and a new day off never shortens it", () => {
  const day = fc.integer({ min: 0, max: 900 }).map((days) => dayAfter("2025-06-01", days))
  const period = fc.record({
    amount: fc.integer({ min: 1, max: 20 }),
    unit: fc.constantFrom("days", "workingDays", "months"),
  })
  fc.assert(
    fc.property(day, period, fc.array(fc.integer({ min: -10, max: 10 })), (from, asked, near) => {
      const { due } = countPeriod(from, asked)
      const ownDays = Object.fromEntries(near.map((days) => [dayAfter(due, days), false]))
      const later = countPeriod(from, asked, ownDays).due
      expect(later >= due).toBe(true)
      expect(workingDay(later, ownDays).works).toBe(true)
    }),
    { seed: 32, endOnFailure: true },
  )
})

test("the command prints the day with its steps, and refuses bad input with a sentence", async () => {
  const [out, error] = ["log", "error"].map((name) => vi.spyOn(console, name).mockImplementation(() => {}))
  expect(await run(["--from", "2026-09-21", "--period", "10d", "--json"])).toBe(0)
  const printed = JSON.parse(out.mock.lastCall[0])
  expect(printed).toMatchObject({ due: "2026-10-08", provisional: false })
  expect(printed.steps[2].text).toBe("2026年10月1日 周四 不上班（国庆节），顺延至 2026年10月8日 周四。")
  expect(await run(["--from", "2026-02-30", "--period", "10d"])).toBe(2)
  expect(error.mock.lastCall[0]).toContain("2026-02-30")
  expect(await run(["--from", "2026-02-03", "--period", "10"])).toBe(2)
  vi.restoreAllMocks()
})
