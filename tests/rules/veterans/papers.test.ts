import { expect, test } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { cardsOf } from "@/lib/veterans/rules/cards"
import { linesOf, tallyOf } from "@/lib/veterans/rules/lines"
import { rollPaper, roundsPaper, routesPaper, wishesPaper } from "@/lib/veterans/rules/papers"
import { roundFacts, veteran, withStops } from "./facts"

const words = { t: wordsFor("zh-CN", "veterans"), locale: "zh-CN" } as const
const column = ({ blocks: [{ columns, rows }] }, heading: string) =>
  rows.map((row) => row[columns.findIndex(({ header }) => header === heading)])

test("the printed roll gives births by month, and asks to be kept safe", () => {
  const veterans = ["1938-11-23", "1941-12", "1950", ""].map((bornOn, at) => veteran(at, { bornOn }))
  const paper = rollPaper(veterans, false, words)
  expect(column(paper, "出生年月")).toEqual(["1938年11月", "1941年12月", "1950年", ""])
  expect(paper.subtitle).toContain("妥善保管")
})

test("the list of rounds does not call a check-up a visit", () => {
  const facts = roundFacts(2, { kind: "checkUp" })
  expect(column(roundsPaper([{ round: facts.round, tally: tallyOf(linesOf(facts)) }], words), "已完成")).toEqual([0])
})

test("the list of wishes says whose they are, where they were made and which are overdue", () => {
  const wish = { name: "白玉", text: "订报", owner: null, done: false, result: "", roundTitle: "春节慰问" }
  const wishes = ["2027-01-19", "2027-01-20"].map((dueDay) => ({ ...wish, dueDay }))
  const paper = wishesPaper(wishes, words, "2027-01-20")
  expect(column(paper, "状态")).toEqual(["已逾期", "办理中"])
  expect([paper.title, paper.subtitle, column(paper, "来源")[0]]).toEqual([
    "老干部意见和需求",
    "截至2027年1月20日",
    "春节慰问",
  ])
})

test("a route says whose surviving spouse somebody is", () => {
  const veterans = [
    veteran(0, { standing: "spouse", spouse: "赵德厚" }),
    veteran(1, { standing: "spouse" }),
    veteran(2),
  ]
  const stops = veterans.map(({ personId }, position) => ({ personId, position, teamId: "a", day: "2027-01-25" }))
  const facts = withStops({ ...roundFacts(0), veterans }, stops)
  const { blocks } = routesPaper(
    facts.round,
    [{ team: facts.teams[0], cards: cardsOf(facts, linesOf(facts), "a") }],
    words,
  )
  expect(column({ blocks: blocks.slice(2) }, "姓名")).toEqual(["老干部0\n赵德厚的遗属", "老干部1\n遗属", "老干部2"])
})
