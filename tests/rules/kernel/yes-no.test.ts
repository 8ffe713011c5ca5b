import { describe, expect, test } from "vitest"
import { type Question, yesOrNo } from "@/lib/kernel/yes-no"

describe("yes and no in a cell", () => {
  test.each<[string, Question | undefined, boolean | null]>([
    ["是", undefined, true],
    [" √ ", undefined, true],
    ["✔\ufe0f", undefined, true],
    ["（√）", undefined, true],
    ["Ｙ", undefined, true],
    ["TRUE", undefined, true],
    ["否。", undefined, false],
    ["✗", undefined, false],
    ["X", undefined, false],
    ["0", undefined, false],
    ["参 会", "comes", true],
    ["√", "comes", true],
    ["未出席", "comes", false],
    ["不能参加", "comes", false],
    ["已批准", "approved", true],
    ["不予批准", "approved", false],
    ["需要", "needed", true],
    ["不需要", "needed", false],
    ["参会", undefined, null],
    ["同意", "comes", null],
    ["请假", "comes", null],
    ["是，但晚到", undefined, null],
    ["是否", undefined, null],
    ["待批", "approved", null],
    ["", undefined, null],
    ["—", undefined, null],
    ["○", "comes", null],
  ])("%j, asked %s, is %s", (text, question, answer) => {
    expect(yesOrNo(text, question)).toBe(answer)
  })
})

test.each([
  ["☑是 □否", true],
  ["□是 ☑否", false],
  ["□是 □否", null],
  ["☑是 ☑否", null],
])("of the boxes %s the ticked one counts", (text, answer) => {
  expect(yesOrNo(text)).toBe(answer)
})
