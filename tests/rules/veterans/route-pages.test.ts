import { extractText } from "unpdf"
import { expect, test } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { renderPdf } from "@/lib/platform/typst"
import { cardsOf } from "@/lib/veterans/rules/cards"
import { linesOf } from "@/lib/veterans/rules/lines"
import { routesPaper } from "@/lib/veterans/rules/papers"
import { DAYS, roundFacts, withStops } from "./facts"

test("each further page of a route names its team and day", async () => {
  const stops = Array.from({ length: 60 }, (_, position) => {
    return { personId: `v${position}`, teamId: "a", day: DAYS[position < 30 ? 0 : 1], position }
  })
  const facts = withStops(roundFacts(60), stops)
  const routes = [{ team: facts.teams[0], cards: cardsOf(facts, linesOf(facts), "a") }]
  const paper = routesPaper(facts.round, routes, { t: wordsFor("zh-CN", "veterans"), locale: "zh-CN" })
  const head = { ...paper, titleWords: [paper.title], lang: "zh", author: "", draft: "", stamp: "", page: "{page}" }
  const pdf = renderPdf("report", { ...paper, head, gapLines: [] }, { tags: true })
  const { text } = await extractText(new Uint8Array(pdf))
  expect(text.map((page) => page.includes("（续）"))).toEqual([false, true, false, true])
  for (const page of text) expect(page).toContain(`${facts.teams[0].name} · 1月`)
})
