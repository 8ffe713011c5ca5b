import { wordsFor } from "@/lib/platform/messages"
import { RECEIPTS } from "@/lib/session/unit-receipts/rules/list"
import { planReplies, receiptContext } from "@/lib/session/unit-receipts/rules/read-replies"
import { readSheets } from "../read"

const NAMES = ["何立秋", "罗雪", "李龚", "王伟", "岳文斌", "戚永年", "潘国强", "苗桂芳"]

export const memberNamed = (name: string, more = {}) => ({
  id: name,
  name,
  post: "",
  category: "DEPUTY",
  units: [],
  standing: "unanswered",
  presenceId: "",
  reply: null,
  disputed: false,
  ...more,
})

export function readReceipts(
  tables,
  { members = NAMES.map((name) => memberNamed(name)), cannotAsk = false, ...options } = {},
) {
  const context = receiptContext(members, [wordsFor("zh-CN", "unitReceipts")])
  return readSheets(RECEIPTS, context, tables, {
    ...options,
    judge: (rows) => planReplies(rows, context, new Map(), cannotAsk),
  })
}

export const UNIT_RECEIPTS = [
  {
    title: "Receipts of units",
    list: RECEIPTS,
    read: readReceipts,
    stored: ({ writes }) => writes,
    gone: "已取消",
    clean: (row: number, pick: (below: number) => number) => ({
      name: NAMES[row],
      answer: ["出席", "病假"][pick(2)],
      nights: String(pick(4)),
      diet: ["", "清真", "素食"][pick(3)],
      房型: ["单间", "标间"][pick(2)],
    }),
  },
]
