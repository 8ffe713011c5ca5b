import { describe, expect, it } from "vitest"
import { needsOf } from "@/lib/core/undo-steps/rules/needs"
import { stepText, stepTime } from "@/lib/core/undo-steps/rules/words"
import { type StepHead, stepWords } from "@/lib/core/undo-steps/schema"
import { wordsFor } from "@/lib/platform/messages"

const AT = Date.UTC(2027, 0, 12, 1, 0) / 60_000
const step = (words: object, who: string[] = []): StepHead => ({ ...stepWords.parse(words), who, id: "1", at: AT })
const text = (locale: "zh-CN" | "en", one: StepHead): string =>
  stepText(one, {
    t: wordsFor(locale, "undo"),
    fields: wordsFor(locale, "people.fields"),
    locale,
    zone: "Asia/Shanghai",
  })

describe("what would be taken back", () => {
  const seat = { section: "", row: "7", label: "5", at: "row" }
  it.each<[StepHead, string, string]>([
    [
      step({ code: "meeting_moved", title: "预备会议", from: AT, to: AT + 90, room: "大礼堂" }),
      "将“预备会议”移至1月12日 周二 09:00–10:30 大礼堂",
      "“预备会议” moved to Tue 12 Jan 09:00–10:30 大礼堂",
    ],
    [
      step({ code: "meeting_moved", title: "预备会议", room: "大礼堂" }),
      "将“预备会议”移至大礼堂",
      "“预备会议” moved to 大礼堂",
    ],
    [step({ code: "person_seated", seat }, ["王伟"]), "将王伟安排到7 排 5 座", "王伟 seated at row 7, seat 5"],
    [
      step({ code: "people_unseated", count: 12 }, ["甲", "乙", "丙"]),
      "取消甲、乙、丙等 12 人的座位",
      "seat of 甲, 乙, 丙 and others (12 in all) removed",
    ],
    [
      step({ code: "person_changed", fields: ["name", "phone"] }, ["王伟"]),
      "修改王伟的姓名、手机",
      "Name, Phone of 王伟 edited",
    ],
    [
      step({ code: "person_changed", fields: ["name"] }),
      "修改已移除的人员的姓名",
      "Name of somebody who was removed edited",
    ],
    [step({ code: "people_removed", title: "甲、乙", count: 2 }), "删除甲、乙", "甲、乙 removed"],
    [step({ code: "of a later version" }), "其他修改", "another change"],
  ])("%#", (one, chinese, english) => {
    expect([text("zh-CN", one), text("en", one)]).toEqual([chinese, english])
  })

  it("is told with the time of day, on another day with the day", () => {
    const at = (now: Date) => stepTime({ at: AT }, now, "Asia/Shanghai", "zh-CN")
    expect(at(new Date("2027-01-12T15:59:00Z"))).toBe("09:00")
    expect(at(new Date("2027-01-12T16:00:00Z"))).toBe("1月12日 09:00")
  })
})

it("a step needs the parts it has changed; one that created or deleted something needs all of it", () => {
  expect(needsOf(["a", "a.title", "b", "b.place", "b.note"])).toEqual(["a.title", "b.place", "b.note"])
  expect(needsOf(["a", "b", "b.title"])).toEqual(["a", "b.title"])
  expect(needsOf([])).toEqual([])
})
