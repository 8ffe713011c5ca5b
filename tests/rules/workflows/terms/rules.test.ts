import { expect, test } from "vitest"
import { chairInTerm, nextTermName, renumber } from "@/lib/workflows/terms/rules"

test.each([
  ["第十九届", "第二十届"],
  ["第9届", "第10届"],
  ["2026–27", ""],
])("the term after %s is proposed as '%s'", (term, next) => {
  expect(nextTermName(term)).toBe(next)
})

test.each([
  ["县十七届人大常委会第39次会议", "第十七届", "第十八届", "县十八届人大常委会第1次会议"],
  ["第七十二次主任会议", "", "第十八届", "第一次主任会议"],
  ["Board 2026–27 meeting 9", "2026–27", "2027–28", "Board 2027–28 meeting 1"],
])("%s becomes the first meeting of the next term", (title, from, to, expected) => {
  expect(renumber([{ kind: "meeting", title }], from, to)[0].title).toBe(expected)
})

test.each([
  ["retired", "promoted"],
  ["promoted", "new"],
  ["guest", "guest"],
])("the chair passes from %s to %s", (chair, expected) => {
  const board = (first: string, second: string) => [
    { personId: first, role: "Chair" },
    { personId: second, role: "Vice-chair" },
  ]
  expect(chairInTerm(chair, board("retired", "promoted"), board("promoted", "new"))).toBe(expected)
})
