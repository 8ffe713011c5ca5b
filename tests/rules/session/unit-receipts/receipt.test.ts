import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { problemText, readReplies } from "@/lib/session/unit-receipts/rules/sheet"
import { tablesOf } from "@/tests/rules/core/people/sample"

const t = wordsFor("zh-CN", "unitReceipts")
const members = ["何立秋", "罗雪"].map((name) => ({ id: name, name, category: "DEPUTY" as const }))
const fixture = (name: string): string => readFileSync(`tests/fixtures/sheets/${name}`, "utf8")
const repliesOf = async (text: string) => readReplies(await tablesOf("回执.csv", Buffer.from(text)), members, [t])

test.each<[string, string, string[]]>([
  ["a number before, and a signature below", fixture("receipt-extras.csv"), ["何立秋 ATTEND", "罗雪 LEAVE 住院"]],
  ["ticks and words of the office", fixture("receipt-words.csv"), ["何立秋 ATTEND 2", "罗雪 ATTEND halal"]],
  [
    "headings of its own",
    "城关镇回执\n编号,代表姓名,是否参会,请假原因,住宿晚数,轮椅\n1,何立秋（男）,是,,两晚,不需要\n2,罗　雪,×,出差,不住宿,✓\n合计,2人\n填表人：马小东,,电话：13800001111",
    ["何立秋 ATTEND 2", "罗雪 LEAVE 出差 true"],
  ],
  ["the reason in the answer", "姓名,答复\n何立秋,病假\n罗雪,请假（住院）", ["何立秋 LEAVE 病假", "罗雪 LEAVE 住院"]],
  [
    "a sign-up chain",
    "#接龙\n请回复是否参会\n1. 何立秋 参加\n2. 罗　雪，请假，住院",
    ["何立秋 ATTEND", "罗雪 LEAVE 住院"],
  ],
])("a receipt is read with %s", async (_, text, expected) => {
  const { lines, problems } = await repliesOf(text)
  expect(problems).toEqual([])
  expect(
    lines.map(({ participationId, answer, reason, nights, diet, wheelchair }) =>
      [participationId, answer, reason, nights, diet, wheelchair].filter(Boolean).join(" "),
    ),
  ).toEqual(expected)
})

test.each([
  ["姓名,答复\n何立秋,待定", "B2 待定 · 内容缺少或无法识别，可填写：出席、请假、委托出席"],
  ["姓名,答复,饮食\n何立秋,出席,不吃辣", "C2 不吃辣 · 内容缺少或无法识别，可填写：清真、素食"],
  ["姓名,答复,住宿晚数\n何立秋,出席,√", "C2 √ · 内容缺少或无法识别，可填写：0 至 60 的整数"],
  ["姓名,是否请假\n何立秋,是", "B1 是否请假 · 表头无法识别，请使用下载的回执表"],
])("%j is refused with what is allowed", async (text, sentence) => {
  expect((await repliesOf(text)).problems.map((problem) => problemText(problem, t, "zh-CN"))).toEqual([sentence])
})

test("a column that is not read is named", async () => {
  const { notes } = await repliesOf("序号,姓名,答复,房型\n1,何立秋,出席,单间")
  expect(notes).toEqual([{ code: "columns_unread", data: { columns: { list: ["房型"] } } }])
})
