import { expect, test } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { freeTeamName } from "@/lib/veterans/rules/calls"
import { cardsOf } from "@/lib/veterans/rules/cards"
import { linesOf } from "@/lib/veterans/rules/lines"
import { routesPaper } from "@/lib/veterans/rules/papers"
import { offersOf, stageOf, stageTallyOf, wayAfter } from "@/lib/veterans/rules/way"
import type { Way } from "@/lib/veterans/schema/phone"
import { DAYS, roundFacts, withStops } from "./facts"

const t = wordsFor("zh-CN", "veterans")
const way: Way = { byCar: true, ownWay: false, out: "ahead", back: "ahead", implied: [], backMinute: 570 }

test("a route says who is not examined today, and does not count them", () => {
  const facts = withStops(
    roundFacts(3, { kind: "checkUp" }),
    (["", "notMet", "visited"] as const).map((result, position) => {
      return { personId: `v${position}`, teamId: "a", day: DAYS[0], position, minute: 450, result }
    }),
  )
  const routes = [{ team: facts.teams[0], cards: cardsOf(facts, linesOf(facts), "a") }]
  const [head, , table] = routesPaper(facts.round, routes, { t, locale: "zh-CN" }).blocks
  expect.soft(head.text).toMatch(/ · 2人 · 另有1人今天不检$/)
  expect(table.rows.map((row) => row.at(-1))).toEqual(["", "今天不检，须另约时间", "已体检"])
})

test("who is on the way home is counted as that", () => {
  const aboard: Way = { ...way, out: "over", back: "aboard" }
  const tally = stageTallyOf((["", "visited"] as const).map((result) => ({ way: aboard, result })))
  expect(tally).toMatchObject({ homeward: 2, fetched: 0, examined: 0 })
})

test("somebody without a day is missing and counted apart, neither to be fetched nor without a car", () => {
  const on = (today: string) => {
    const [line] = linesOf({ ...roundFacts(1, { kind: "checkUp" }), today })
    const { toFetch, carless, unplanned, lapsed } = stageTallyOf([{ way: line.way, result: "" }])
    return [line.state, toFetch, carless, unplanned, lapsed]
  }
  expect(on("2027-01-27")).toEqual(["missing", 0, 0, 1, 0])
  expect(on("2027-01-28")).toEqual(["missing", 0, 0, 0, 1])
})

test("each way that is still to be driven can be given up", () => {
  const words = (more: Partial<Way>) =>
    offersOf({ way: { ...way, ...more }, result: "", day: DAYS[1] }, DAYS[0], 400).map(({ word }) => t(`way.${word}`))
  expect(words({})).toEqual(["自行前往", "自行回家", "自行往返"])
  expect(words({ ownLeg: "OUT", out: null })).toEqual(["自行回家", "恢复接送"])
  expect(words({ ownLeg: "BACK", back: null })).toEqual(["自行前往", "恢复接送"])
})

test("the name that is proposed for a team is free", () => {
  expect(freeTeamName([{ name: "第2组" }], t)).toBe("第3组")
})

test("somebody who was examined and has no car home can be reported as home", () => {
  const way = { byCar: true, ownWay: false, out: null, back: null, implied: [], backMinute: 600 }
  const home = offersOf({ way, result: "visited", day: "2027-01-25" }, "2027-01-25", 660).find(
    ({ word }) => word === "home",
  )
  expect(home && stageOf(wayAfter(way, home.change, 0), "visited")).toBe("home")
})
