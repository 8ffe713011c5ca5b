import { expect, it } from "vitest"
import { urgencyOf } from "@/lib/workflows/inbox/rules"

const at = (time: string) => new Date(`2027-03-${time}+08:00`)

it.each([
  ["09T09:00", "atOnce"],
  ["09T08:58", "overdue"],
  ["08T23:59", "overdue"],
  ["09T10:30", "byTime"],
  ["09T23:59", "today"],
  ["10T00:00", "tomorrow"],
  ["11T00:00", "later"],
  [null, "none"],
])("at nine on the 9th in the office's zone, a deadline of %s is %s", (due, urgency) => {
  expect(urgencyOf(due === null ? null : at(due), at("09T09:00"), "Asia/Shanghai")).toBe(urgency)
})
