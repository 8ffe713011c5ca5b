import { expect, test } from "vitest"
import { busGaps } from "@/lib/logistics/buses/rules/gaps"
import { wayOfParty } from "@/lib/logistics/buses/rules/party"
import { clashingRides, returnsInTheWay, shuttlesOf } from "@/lib/logistics/buses/rules/shuttles"
import { wordsFor } from "@/lib/platform/messages"
import { meeting, NINE } from "@/tests/rules/workflows/readiness/clean-event"
import { bus, contextOf, run } from "./ground"

test("a bus that fetches people for the next meeting does not drive back from the one before", () => {
  const meetings = [meeting("opening", "预备会议", "PLENARY", NINE), meeting("next", "开幕会", "PLENARY", NINE + 120)]
  const times = { before: 45, after: 10, minutes: 15 }
  expect(returnsInTheWay(meetings, times)).toEqual(["opening"])
  expect(returnsInTheWay(meetings, { ...times, before: 30 })).toEqual([])
  const plan = { buses: [bus("b", 9)], runs: [run("b"), run("b", "next")], seats: [] }
  expect(clashingRides(shuttlesOf(plan, contextOf([1], { meetings })))).toHaveLength(1)
})

test("a party rides or makes its own way as most of its others do", () => {
  const context = contextOf([3, 3, 1])
  const seats = ["g0-0", "g0-1", "g1-0", "g1-1"].map((participationId, at) => ({
    participationId,
    meetingId: null,
    busId: at < 2 ? "b" : null,
  }))
  const shuttles = shuttlesOf({ buses: [bus("b", 9)], runs: [run("b")], seats }, context)
  expect(["g0-2", "g1-2", "g2-0"].map((id) => wayOfParty(id, shuttles, context))).toEqual(["bus", "own", null])
})

test.each([
  [[], [expect.stringMatching(/没有返程班车：分团会议/)]],
  [[run("b", "next", { before: null })], []],
])("those who stay on for a meeting are a gap of the papers until it has a bus back", (later, sentences) => {
  const opening = meeting("opening", "开幕会", "PLENARY", NINE)
  const context = contextOf([1], { meetings: [opening, meeting("next", "分团会议", "DELEGATION", opening.to + 30)] })
  const seats = context.participants.map(({ id }) => ({ participationId: id, meetingId: null, busId: "b" }))
  const shuttles = shuttlesOf({ buses: [bus("b", 9)], runs: [run("b"), ...later], seats }, context)
  const wording = { t: wordsFor("zh-CN", "buses"), people: wordsFor("zh-CN", "people"), locale: "zh-CN" }
  const gaps = busGaps("e", { shuttles, coming: shuttles.slice(0, 1) }, context.participants, wording)
  expect(gaps.map(({ sentence }) => sentence)).toEqual(sentences)
})
