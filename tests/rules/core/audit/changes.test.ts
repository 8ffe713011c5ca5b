import { describe, expect, it } from "vitest"
import { auditWords } from "@/lib/core/audit/queries/words"
import { differences } from "@/lib/core/audit/rules/differences"
import { eventSettings } from "@/lib/core/events/schema"
import type { Locale } from "@/lib/kernel/locale"
import { seatingSettings } from "@/lib/seating/schema"
import { tableSettings } from "@/lib/seating/schema/table"
import { fieldsWithoutWords } from "@/tests/support/audit-words"

const said = (locale: Locale, before: unknown, after: unknown): string[] =>
  auditWords(locale)
    .changes(differences(before, after))
    .map((change) => `${change.field}: ${change.before} → ${change.after}`)

describe("the audit log shows words, not what is stored", () => {
  it.each([
    ["a task", { status: "OPEN" }, { status: "DONE" }, "状态: 待接收 → 已办结", "Status: Open → Done"],
    ["an approval", { status: "SUBMITTED" }, { status: "CHECKED" }, "状态: 待核对 → 待批准", ""],
    [
      "a person",
      { category: "DEPUTY" },
      { category: "OBSERVER" },
      "类别: 出席 → 列席",
      "Category: Attending → Observer",
    ],
    ["a custom", { evenRule: "E1" }, { evenRule: "centerFixed" }, "双数排法: 1、2 号居中", ""],
    [
      "a list of codes",
      { areas: ["people"] },
      { areas: ["people", "tasks"] },
      "分工: 人员 → 人员、任务",
      "People, Tasks",
    ],
    [
      "a level",
      { severities: { day_off: "warning" } },
      { severities: { day_off: "hidden" } },
      "非工作日: 仅提醒 → 不检查",
      "",
    ],
    ["a working day", null, { ownDays: { "2027-01-16": true } }, "2027-01-16:  → 上班", "2027-01-16:  → working day"],
    ["a kind's name", null, { kindNames: { PLENARY: "大会" } }, "全体会议:  → 大会", "Plenary:  → 大会"],
    [
      "how seats were arranged",
      null,
      { settings: { rostrum: "executive" } },
      "主席台:  → 前排为执行主席",
      "Top table: ",
    ],
    ["opening hours", { opensAt: 480 }, { opensAt: 510 }, "开放时间起: 08:00 → 08:30", "Opens at: 08:00 → 08:30"],
    ["an instant", null, { dueAt: "2027-01-12T00:30:00.000Z" }, "期限:  → 2027-01-12 08:30", "Deadline"],
    ["another delegation", { groupId: "一团" }, { groupId: "二团" }, "代表团: 一团 → 二团", "一团 → 二团"],
    ["a short name", { shortName: "东山" }, { shortName: "东山镇" }, "简称: 东山 → 东山镇", "东山 → 东山镇"],
    [
      "checking afterwards",
      { checkAfterwards: false },
      { checkAfterwards: true },
      "事后由另一人核对: 否 → 是",
      "no → yes",
    ],
    [
      "an order of seats",
      null,
      { settings: { insideOrder: "rows" } },
      "团内次序:  → 横排，从左到右",
      "Rows, left to right",
    ],
    ["a table's host", null, { tables: { hostEach: "must" } }, "每桌一位桌长:  → 必须", ""],
    [
      "a step of following up",
      null,
      { ladder: [{ hours: 12, step: "liaison" }] },
      "催报步骤:  → 12 通知联络员",
      "12 Tell",
    ],
    ["a yes", { bookable: false }, { bookable: true }, "可预订: 否 → 是", "no → yes"],
  ])("%s", (_, before, after, chinese, english) => {
    expect(said("zh-CN", before, after)).toEqual([expect.stringContaining(chinese)])
    expect(said("en", before, after)).toEqual([expect.stringContaining(english)])
  })

  it.each([
    ["an event", eventSettings.parse({})],
    ["a plan", { settings: seatingSettings.parse({}) }],
    ["a banquet", { tables: tableSettings.parse({}) }],
  ])("has a word for every setting of %s", (_, settings) => {
    const filled = JSON.parse(JSON.stringify(settings), (__, value) =>
      value === null || value.length === 0 ? 1 : value,
    )
    expect(fieldsWithoutWords(null, filled)).toEqual([])
  })

  it("leaves out what only the program reads", () => {
    expect(said("zh-CN", null, { description: { sections: [] }, draftRevision: 7, rule: "FREQ=DAILY" })).toEqual([])
  })

  it.each([
    ["meeting.move", "移动会议"],
    ["account.sign_in", "登录"],
  ])("an action: %s", (action, words) => {
    expect(auditWords("zh-CN").action(action)).toBe(words)
  })
})

it.each([
  ["meal.update", "address", "地点"],
  ["visit.stop_update", "address", "地点"],
  ["lodging.hotel", "address", "地址"],
  ["lodging.place", "room", "房间"],
  ["lodging.rooms", "capacity", "床位"],
  ["lodging.bill", "rooms", "间数"],
  ["meeting.update", "room", "会场"],
  ["round.arrange", "group", "小组"],
  ["round.update", "from", "开始日期"],
  ["year.update", "startsOn", "通过日期"],
  ["suggestion.intake", "people", "议案法定联名人数"],
  ["people.update", "name", "姓名"],
  ["group.update", "name", "名称"],
])("in %s, the field %s is called %s", (action, field, label) =>
  expect(auditWords("zh-CN").field(field, action)).toBe(label),
)
