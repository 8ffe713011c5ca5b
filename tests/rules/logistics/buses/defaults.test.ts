import { expect, test } from "vitest"
import { wayOfParty } from "@/lib/logistics/buses/rules/party"
import { clashingRides, returnsInTheWay, shuttlesOf } from "@/lib/logistics/buses/rules/shuttles"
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
