import { describe, expect, it } from "vitest"
import { composeMail } from "@/lib/core/notices/rules/compose"
import { ownPageMark } from "@/lib/core/notices/rules/own-page"
import { sumOf, tallyByGroup } from "@/lib/core/notices/rules/tally"
import { receiptStateOf } from "@/lib/core/presence/rules/answer"
import { nextTry } from "@/lib/kernel/retry"
import { wordsFor } from "@/lib/platform/messages"

describe("standing and tally", () => {
  it.each([
    ["NONE", null, "unanswered"],
    ["ATTEND", null, "attends"],
    ["LEAVE", "PENDING", "asksLeave"],
    ["LEAVE", "APPROVED", "onLeave"],
    ["LEAVE", "REFUSED", "refused"],
    ["SUBSTITUTE", "PENDING", "asksSubstitute"],
    ["SUBSTITUTE", "APPROVED", "substituted"],
    ["SUBSTITUTE", "REFUSED", "refused"],
  ] as const)("%s %s is %s", (answer, decision, standing) => {
    expect(receiptStateOf({ answer, decision })).toBe(standing)
  })

  it("adds up", () => {
    const people = (["attends", "onLeave", "asksLeave", "refused", "unanswered", "substituted"] as const).map(
      (standing, index) => ({
        participationId: `${index}`,
        groupId: index < 3 ? "a" : null,
        standing,
      }),
    )
    const tallies = tallyByGroup(people)
    expect(tallies).toEqual([
      { groupId: "a", total: 3, attends: 1, away: 1, asked: 1, open: 0 },
      { groupId: null, total: 3, attends: 1, away: 0, asked: 0, open: 2 },
    ])
    expect(sumOf(tallies)).toEqual({ total: 6, attends: 2, away: 1, asked: 1, open: 2 })
  })
})

it("waits 1 m, 5 m, 30 m, 2 h, 12 h, then gives up", () => {
  const now = new Date("2027-01-05T00:00:00.000Z")
  const waits = [1, 2, 3, 4, 5, 6].map((attempts) => nextTry(attempts, now)?.getTime())
  expect(waits.map((at) => at && (at - now.getTime()) / 60_000)).toEqual([1, 5, 30, 120, 720, undefined])
})

it("writes a mail with the changes, the link and the deadline; nothing slips into the header", () => {
  const mail = composeMail(
    {
      eventId: "e",
      eventTitle: "县人大二次会议",
      to: "a@example.cn\r\nBcc: all@example.cn",
      name: "李龚",
      title: "改期\r\nBcc: x@example.cn",
      body: "请看改动。",
      lines: ["座位 3排5座 → 4排2座"],
      office: "云溪县人大常委会办公室",
      kind: "notice",
      pageOf: "p1",
      answerBy: "2027-01-11 18:00",
      wantsAnswer: true,
    },
    wordsFor("zh-CN", "notices"),
  )
  expect(mail.to).not.toMatch(/[\r\n]/)
  expect(mail.subject).toBe("【县人大二次会议】改期 Bcc: x@example.cn")
  expect(mail.text.split("\n\n")).toEqual([
    "李龚：",
    "请看改动。",
    "· 座位 3排5座 → 4排2座",
    `您的日程：${ownPageMark("p1")}`,
    "请于 2027-01-11 18:00 前打开上述页面提交回执。",
    "云溪县人大常委会办公室",
  ])
})

it.each([
  ["follow-up", "县人大办", "有新情况。", ["查看并反馈督办事项：{@p1}", "县人大办"]],
  ["cars", "", "已派车。", ["您的用车安排：{@p1}"]],
  ["incident", "县人大办", "停电。", ["您的个人页面：{@p1}", "县人大办"]],
  ["notice", "县人大办", "请到会。\n县人大办", ["您的日程：{@p1}"]],
])("names the link of a mail about %s by its subject, and has the office sign once", (kind, office, body, ending) => {
  const head = { eventId: "e", eventTitle: "督办", to: "", name: "李龚", title: "提醒", lines: [], pageOf: "p1" }
  const input = { ...head, kind, office, body, answerBy: null, wantsAnswer: false }
  expect(composeMail(input, wordsFor("zh-CN", "notices")).text.split("\n\n")).toEqual(["李龚：", body, ...ending])
})
