import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { tablesOf } from "@/tests/rules/core/people/sample"
import { memberNamed, readReceipts } from "@/tests/support/imports/lists/receipts"
import { sheetOf } from "@/tests/support/imports/read"

const fixture = (name: string): string => readFileSync(`tests/fixtures/sheets/${name}`, "utf8")
const repliesOf = async (text: string) => readReceipts(await tablesOf("回执.csv", Buffer.from(text)))

test.each<[string, string, string[]]>([
  ["a number before, and a signature below", fixture("receipt-extras.csv"), ["何立秋 ATTEND", "罗雪 LEAVE 住院"]],
  ["ticks and words of the office", fixture("receipt-words.csv"), ["何立秋 ATTEND 2", "罗雪 ATTEND halal"]],
  [
    "headings of its own",
    "城关镇回执\n编号,代表姓名,是否参会,请假原因,住宿晚数,轮椅\n1,何立秋（男）,是,,两晚,不需要\n2,罗　雪,×,出差,不住宿,✓\n合计,2人\n填表人：马小东,,电话：13800001111",
    ["何立秋 ATTEND 2", "罗雪 LEAVE 出差 0 true"],
  ],
  ["the reason in the answer", "姓名,答复\n何立秋,病假\n罗雪,请假（住院）", ["何立秋 LEAVE 病假", "罗雪 LEAVE 住院"]],
  [
    "a sign-up chain",
    "#接龙\n请回复是否参会\n1. 何立秋 参加\n2. 罗　雪，请假，住院",
    ["何立秋 ATTEND", "罗雪 LEAVE 住院"],
  ],
])("a receipt is read with %s", async (_, text, expected) => {
  const { writes: lines, open, preview } = await repliesOf(text)
  expect([open, preview.counts.error]).toEqual([[], 0])
  expect(
    lines.map(({ participationId, answer, reason, nights, diet, wheelchair }) =>
      [participationId, answer, reason, nights, diet, wheelchair].filter(Boolean).join(" "),
    ),
  ).toEqual(expected)
})

test("是 under 是否请假 is leave", async () => {
  const { writes } = await repliesOf("姓名,是否请假,事由\n何立秋,是,出差\n罗雪,否,")
  expect(writes.map(({ answer }) => answer)).toEqual(["LEAVE", "ATTEND"])
})

test("a column without a field is kept", async () => {
  const { writes } = await repliesOf("序号,姓名,答复,晚数,房型\n1,何立秋,出席,2,单间")
  expect(writes[0].keptColumns).toEqual([{ heading: "房型", text: "单间" }])
})

test.each([
  ["姓名|答复|代表团\n王凯|出席|河西", "second"],
  ["编号|姓名|答复\nRsecond|王凯|出席", "second"],
  ["姓名|答复\n王凯|出席", "namesake"],
])("namesakes are told apart by unit or code, or else asked about: %j", (text, expected) => {
  const members = [
    memberNamed("王凯", { id: "first", units: ["城关代表团"] }),
    memberNamed("王凯", { id: "second", units: ["河西代表团"] }),
  ]
  const { writes, open } = readReceipts([sheetOf(text)], { members })
  expect(open[0]?.code ?? writes[0].participationId).toBe(expected)
})

const ALL_ATTEND = { answers: { all_attend: "yes" } }

test("a form without answers asks once whether all attend, and a remark of leave is not overruled", () => {
  const sheet = sheetOf("姓名|职务|备注\n例：张三|局长\n何立秋|局长\n罗雪|科长|司机\n王伟|科长|病假")
  expect(readReceipts([sheet]).open).toMatchObject([{ key: "all_attend", count: 2 }])
  const { writes, preview } = readReceipts([sheet], ALL_ATTEND)
  expect([writes.map(({ answer }) => answer), preview.counts.error]).toEqual([["ATTEND", "ATTEND", "LEAVE"], 0])
  expect(readReceipts([sheet], { answers: { all_attend: "no" } }).problems).toContain("reply_unanswered")
  expect(readReceipts([sheetOf("姓名|备注\n王伟|13日下午请假")], ALL_ATTEND).open).toMatchObject([{ code: "value" }])
})

test("where nobody can be asked, it is stated that all attend", () => {
  const { open, preview, writes } = readReceipts([sheetOf("姓名|职务\n何立秋|局长")], { cannotAsk: true })
  expect([open, preview.questions[0].by, writes[0].answer]).toEqual([[], "assumption", "ATTEND"])
})

test.each([
  ["√|√||1月12日14:00", "2 1月12日14:00", []],
  ["×|√|√|", "2 1月13日", []],
  ["|√||8:00", "1 1月13日 8:00", []],
  ["×|×|×|", "0 ", []],
  ["√||√|", "2 1月12日", ["reply_nights_differ"]],
  ["|√||12日上午", "1 12日上午", ["reply_nights_differ"]],
])("the ticks %s under the days of lodging are the nights", (cells, expected, warnings) => {
  const { writes, problems } = readReceipts([
    sheetOf(`姓名|答复|是否住宿|||到达时间\n||1月12日|1月13日|1月14日\n何立秋|出席|${cells}`),
  ])
  expect([`${writes[0].nights} ${writes[0].arrival}`, problems]).toEqual([expected, warnings])
})
