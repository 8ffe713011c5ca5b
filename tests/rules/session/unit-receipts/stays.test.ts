import { expect, test } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { nightsAsked, replyText } from "@/lib/session/unit-receipts/rules/replies"
import { unitReply } from "@/lib/session/unit-receipts/schema"
import { readReceipts } from "@/tests/support/imports/lists/receipts"
import { sheetOf } from "@/tests/support/imports/read"

const FORM = [sheetOf("姓名|是否参会|是否住宿\n何立秋|是|是\n罗雪|是|否\n李龚|是|2晚\n王伟|是|√")]
const nightsOf = ({ writes }) => writes.map(({ nights }) => Number(nights))

test("a form that only says who stays asks once for the nights", () => {
  expect(readReceipts(FORM).open).toMatchObject([{ key: "stay_nights", count: 2 }])
  expect(nightsOf(readReceipts(FORM, { answers: { stay_nights: "3" } }))).toEqual([3, 0, 2, 3])
})

test("where nobody can be asked, the rows without nights are marked", () => {
  const read = readReceipts(FORM, { cannotAsk: true })
  expect(nightsOf(read)).toEqual([0, 0, 2, 0])
  expect(read.problems).toEqual(["reply_nights_open", "reply_nights_open"])
})

test("the nights of another column need no question", () => {
  const read = readReceipts([sheetOf("姓名|答复|是否住宿（是/否）|住宿晚数\n何立秋|出席|是|2")])
  expect([read.open, nightsOf(read)]).toEqual([[], [2]])
})

test("a tick for a kind of room asks for the nights too, and is kept", () => {
  const form = [sheetOf("姓名|答复|住宿|\n||单间|标间\n何立秋|出席|√|\n罗雪|出席||×\n李龚|出席||√")]
  const read = readReceipts(form, { answers: { stay_nights: "2" } })
  expect(nightsOf(read)).toEqual([2, 0, 2])
  expect(read.writes[0].keptColumns).toEqual([{ heading: "住宿/单间", text: "√" }])
})

test("no nights are told from an empty cell, up to the need for a bed", () => {
  const { writes } = readReceipts([
    sheetOf("姓名|答复|住宿晚数|请假事由\n何立秋|出席|0\n罗雪|出席|\n李龚|出席|不住宿\n王伟|请假|0|出差"),
  ])
  const stored = writes.map((line) => unitReply.parse(JSON.parse(JSON.stringify(line))))
  expect(stored.map(nightsAsked)).toEqual([0, null, 0, null])
  expect(nightsAsked(unitReply.parse({ answer: "ATTEND", nights: 0 }))).toBeNull()
  expect(replyText(stored[0], wordsFor("zh-CN", "unitReceipts"))).toBe("出席 · 住宿晚数 0")
})

test("a no for the bed, or for each night, asks for no nights", () => {
  const asked = (text: string) => readReceipts([sheetOf(text)]).writes.map(nightsAsked)
  expect(asked("姓名|答复|是否住宿\n何立秋|出席|否\n罗雪|出席|")).toEqual([0, null])
  expect(asked("姓名|答复|是否住宿|\n||1月12日|1月13日\n何立秋|出席|×|×\n罗雪|出席||\n李龚|出席|×|√")).toEqual([
    0,
    null,
    1,
  ])
})
