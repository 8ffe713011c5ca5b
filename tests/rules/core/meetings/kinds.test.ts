import { describe, expect, it } from "vitest"
import { kindNamesWith } from "@/lib/core/meetings/queries/kind-names"
import {
  isPlenary,
  kindFromWords,
  kindOfTitle,
  kindRules,
  MEETING_KINDS,
  usualWord,
} from "@/lib/core/meetings/schema/kinds"
import { LOCALES } from "@/lib/kernel/locale"
import { wordsFor } from "@/lib/platform/messages"

describe("kinds of meetings", () => {
  it.each([
    ["全体会议", "PLENARY"],
    [" 全会 ", "PLENARY"],
    ["plenary", "PLENARY"],
    ["PLENARY", "PLENARY"],
    ["就餐", "MEAL"],
    ["座谈会", "座谈会"],
    ["constructor", "constructor"],
  ])("%s is %s", (words, kind) => expect(kindFromWords(words)).toBe(kind))

  it("are known again by what they are called in every language", () => {
    for (const locale of LOCALES) {
      const t = wordsFor(locale, "meetings")
      const kinds = MEETING_KINDS.map((kind) => kindFromWords(t(`kinds.${kind}`), kindNamesWith({})))
      expect(kinds).toEqual(MEETING_KINDS)
    }
    expect(MEETING_KINDS.map((kind) => kindFromWords(usualWord(kind)))).toEqual(MEETING_KINDS)
  })

  it.each([
    ["大会", "PLENARY"],
    ["全体会议", "PRESIDIUM"],
    ["预备会议", "PREPARATORY"],
    ["座谈会", "座谈会"],
  ])("%s is %s where the office gave names of its own", (words, kind) => {
    const names = kindNamesWith({ PLENARY: "大会", PRESIDIUM: "全体会议" })
    expect(kindFromWords(words, names)).toBe(kind)
  })

  it("an office's own kind is an ordinary meeting", () => {
    expect(kindRules("座谈会")).toEqual(kindRules("OTHER"))
    expect(usualWord("座谈会")).toBe("座谈会")
  })

  it("the whole congress sits in plenaries and in the preparatory meeting", () =>
    expect(MEETING_KINDS.filter((kind) => isPlenary({ kind }))).toEqual(["PREPARATORY", "PLENARY"]))
})

it.each([
  ["第一次全体会议（开幕式）", "PLENARY"],
  ["主席团第二次会议", "PRESIDIUM"],
  ["城关镇代表团第1次全体会议", "DELEGATION"],
  ["预备会议", "PREPARATORY"],
  ["代表团会议：审议政府工作报告", "DELEGATION"],
  ["机关党委全体会议", "OTHER"],
  ["代表团团长会议", "OTHER"],
  ["全体会议筹备会", "OTHER"],
])("the title %s says the kind %s", (title, kind) => {
  expect(kindOfTitle(title)).toBe(kind)
})
