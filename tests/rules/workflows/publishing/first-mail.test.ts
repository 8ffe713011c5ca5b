import { expect, test } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { firstBody, openingOf } from "@/lib/workflows/publishing/rules/first-mail"
import { meeting, planOf, smallHall } from "@/tests/support/paper-plan"

test("the first notice names an opening only until the session has begun", () => {
  const meetings = [
    meeting("few", "召集人会议", { startsAt: "2027-01-12T01:00:00Z", attend: ["a"] }),
    meeting("opening", "开幕", { startsAt: "2027-01-13T01:00:00Z", attend: ["a", "b", "c"] }),
    meeting("closing", "闭幕", { startsAt: "2027-01-15T07:00:00Z", attend: ["a", "b", "c"] }),
  ]
  const plan = planOf([], smallHall, { meetings })
  const bodyAt = (now: string) => firstBody(plan, openingOf(plan, new Date(now)), "zh-CN", wordsFor("zh-CN", "notices"))
  expect(bodyAt("2027-01-12T05:00:00Z")).toContain("定于1月13日")
  expect(bodyAt("2027-01-15T03:00:00Z")).toMatch(/会议的会议安排已确定/)
})

test("registration is called by its name, and not given as the opening to everybody", () => {
  const registration = meeting("desk", "代表报到", { kind: "REGISTRATION", startsAt: "2027-01-12T00:00:00Z" })
  const body = firstBody(planOf([], smallHall), registration, "zh-CN", wordsFor("zh-CN", "notices"))
  expect(body).toMatch(/即将召开。代表报到：1月12日\s周二\s08:00，.+。请按本人日程参加/)
})
