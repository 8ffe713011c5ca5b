import { expect, test } from "vitest"
import { recipientNames } from "@/lib/core/notices/rules/names"
import { wordsFor } from "@/lib/platform/messages"
import { ownPartLines } from "@/lib/workflows/publishing/rules/first-mail"
import { planOf, smallHall } from "@/tests/support/paper-plan"

test.each([true, false])("a notice gives each different seat with its meetings (brief: %s)", (isBrief) => {
  const entries = ["开幕会", "选举会", "闭幕会"].map((title, index) => ({
    title,
    startsAt: `2027-01-1${index}T01:00:00Z`,
    seat: { section: "", row: index === 0 ? "1" : "4", label: "8" },
  }))
  const plan = planOf([], smallHall)
  const meetings = entries.map(({ title }) => ({ ...plan.meetings[0], id: title, title }))
  const wording = { locale: "zh-CN", t: wordsFor("zh-CN", "notices"), changes: wordsFor("zh-CN", "changes") }
  const write = ownPartLines({ ...plan, meetings }, new Date("2027-01-01"), "congress")
  const later = expect.stringContaining("4排8座（选举会、闭幕会）")
  expect(write("a", entries, wording, isBrief)).toEqual([expect.stringContaining("1排8座（开幕会）"), later])
  expect(write("a", entries.slice(1), wording, isBrief)).toEqual([later])
})

test("somebody with two messages is not their own namesake", () => {
  const recipient = { participationId: "a", name: "周文斌", groupName: "东岭乡", unit: "" }
  expect(recipientNames([recipient, { ...recipient }])(recipient)).toBe("周文斌")
})

test("with several venues, each session of a notice names its own", () => {
  const entries = [
    {
      title: "开幕会",
      startsAt: "2027-01-12T01:00:00Z",
      endsAt: "2027-01-12T02:00:00Z",
      venue: "县会议中心",
      room: "大礼堂",
    },
    {
      title: "闭幕会",
      startsAt: "2027-01-13T01:00:00Z",
      endsAt: "2027-01-13T02:00:00Z",
      venue: "县文化中心",
      room: "影剧院",
    },
  ]
  const plan = planOf([], smallHall)
  const meetings = entries.map(({ title }) => ({ ...plan.meetings[0], id: title, title }))
  const wording = { locale: "zh-CN", t: wordsFor("zh-CN", "notices"), changes: wordsFor("zh-CN", "changes") }
  expect(ownPartLines({ ...plan, meetings }, new Date("2027-01-01"), "congress", false)("a", entries, wording)).toEqual(
    [expect.stringMatching(/开幕会 · 县会议中心.?大礼堂$/), expect.stringMatching(/闭幕会 · 县文化中心.?影剧院$/)],
  )
})
