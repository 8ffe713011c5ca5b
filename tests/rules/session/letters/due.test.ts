import { expect, test } from "vitest"
import { noticeChecks } from "@/lib/core/notices/checks"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf } from "@/lib/kernel/zoned"
import { draftedLetter } from "@/lib/session/letters/rules/draft"
import { lastMinuteToSend } from "@/lib/session/letters/rules/due"
import { letterContent } from "@/lib/session/letters/schema"
import { cleanEvent, NINE } from "@/tests/rules/workflows/readiness/clean-event"

/** The first meeting is on 13 January, so a month before it is 31 days. */
function withNotice(noticeDays: number, noticeMonths: number) {
  const clean = cleanEvent()
  Object.assign(clean.event.settings.limits, { noticeDays, noticeMonths })
  return clean
}

test.each([
  [30, 0, "2026-12-14"],
  [30, 1, "2026-12-13"],
  [0, 2, "2026-11-13"],
])("a letter that is due %i days or %i months ahead is sent by %s", (days, months, day) => {
  const context = withNotice(days, months)
  const due = lastMinuteToSend(
    letterContent.parse(draftedLetter("meeting", null, context)),
    context.plan.meetings,
    "Asia/Shanghai",
    () => true,
  )
  expect(dayOf(fromMinutes(due ?? 0), "Asia/Shanghai")).toBe(day)
})

test("a notice that went out 30 days ahead is late where the rules say a month", () => {
  const late = (months: number) =>
    noticeChecks
      .find({ ...withNotice(30, months), notices: { ...cleanEvent().notices, firstSentAt: NINE - 30 * 1440 } })
      .filter(({ code }) => code === "notice_late")
  expect(late(0)).toEqual([])
  expect(late(1)).toMatchObject([{ sentence: { values: { days: 31 } } }])
})

test.each([
  ["a session", "congress", null, [7, 0], [0, 1]],
  ["its opening", "congress", "p0", [7, 0], [0, 1]],
  ["a session with a period of its own", "congress", null, [20, 0], [20, 0]],
  ["a meeting of its presidium", "congress", "m1", [7, 0], [7, 0]],
  ["the standing committee within a session", "congress", "m0", [7, 1], [7, 0]],
  ["the standing committee's own event", "committee", null, [7, 0], [7, 0]],
] as const)("the notice of %s has its period", (_, body, meetingId, [days, months], [leadDays, leadMonths]) => {
  const context = withNotice(days, months)
  context.event.settings.attendance.body = body
  Object.assign(context.plan.meetings.find(({ id }) => id === "m0") ?? {}, { kind: "STANDING_COMMITTEE" })
  expect(draftedLetter("meeting", meetingId, context)).toMatchObject({ leadDays, leadMonths })
})
