import { expect, test } from "vitest"
import { findEventStart } from "@/lib/core/meetings/rules/event-start"
import { wordsFor } from "@/lib/platform/messages"
import { firstBody } from "@/lib/workflows/publishing/rules/first-mail"
import { meeting, planOf, smallHall } from "@/tests/support/paper-plan"

test("registration is called by its name, and not given as the opening to everybody", () => {
  const registration = meeting("desk", "代表报到", { kind: "REGISTRATION", startsAt: "2027-01-12T00:00:00Z" })
  const start = { registrations: [registration], opening: undefined }
  const body = firstBody(planOf([], smallHall), start, "zh-CN", wordsFor("zh-CN", "notices"))
  expect(body).toMatch(/即将召开。代表报到：1月12日\s周二\s08:00，.+。请按本人日程参加/)
})

test.each([
  ["desk talk marked desk marked", [0], 2],
  ["talk desk marked", [1], 2],
  ["desk talk talk desk", [0], undefined],
  ["talk desk talk", [], undefined],
  ["desk talk", [0], 1],
])("the sessions “%s” begin with the registrations %j and the opening %s", (programme, desks, opens) => {
  const sessions = programme
    .split(" ")
    .map((word, from) => ({ from, kind: word === "desk" ? "REGISTRATION" : "TALK", opensEvent: word === "marked" }))
  const { registrations, opening } = findEventStart(sessions)
  expect([registrations.map(({ from }) => from), opening?.from]).toEqual([desks, opens])
})
