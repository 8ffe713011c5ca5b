import fc from "fast-check"
import { expect, test } from "vitest"
import { spansInUse } from "@/lib/logistics/buses/rules/holds"
import { offersFor } from "@/lib/logistics/buses/rules/offers"
import { proposedLoad, proposeRiders, splitParties } from "@/lib/logistics/buses/rules/propose"
import { absentRiders, shuttlesOf, withSeats } from "@/lib/logistics/buses/rules/shuttles"
import { tableMinutes } from "@/lib/logistics/buses/rules/travel"
import type { BusContext, BusPlan } from "@/lib/logistics/buses/schema"
import { meeting, NINE } from "@/tests/rules/workflows/readiness/clean-event"
import { person } from "@/tests/support/plain"
import { bus, contextOf, onLeave, run } from "./ground"

const WISH = { anew: false, lodgedOnly: false }
const planOf = (seats: readonly number[]): BusPlan => {
  const buses = seats.map((count, at) => bus(`b${at}`, count))
  return { buses, runs: buses.map(({ id }) => run(id)), seats: [] }
}
const sharedOut = (plan: BusPlan, context: BusContext) => withSeats(plan, proposeRiders(plan, context, WISH, 0).put)
const ridersOf = (plan: BusPlan, context: BusContext) => shuttlesOf(plan, context)[0].runs.map(({ riders }) => riders)

/** A second opinion: tries every bus for every delegation. */
const canStayWhole = ([size, ...rest]: readonly number[], free: readonly number[]): boolean =>
  size === undefined || free.some((left, at) => left >= size && canStayWhole(rest, free.with(at, left - size)))

test("no bus is overfull, no seat is left while somebody has none, and nobody is split who could stay together", () => {
  const reached = { whole: 0, split: 0, short: 0 }
  const sizes = fc.array(fc.integer({ min: 1, max: 14 }), { minLength: 1, maxLength: 7 })
  const seats = fc.array(fc.integer({ min: 5, max: 20 }), { minLength: 1, maxLength: 4 })
  fc.assert(
    fc.property(sizes, seats, (delegations, buses) => {
      const context = contextOf(delegations)
      const { shuttles } = proposeRiders(planOf(buses), context, WISH, 0)
      const [{ runs, withoutBus }] = shuttles
      const lacking = Math.max(0, context.participants.length - buses.reduce((a, b) => a + b))
      expect(runs.filter(({ riders, bus }) => riders.length > bus.seats)).toEqual([])
      expect(withoutBus).toHaveLength(lacking)
      const isPossible = canStayWhole(delegations, buses)
      if (isPossible) expect(splitParties(shuttles, context)).toEqual([])
      reached[isPossible ? "whole" : lacking > 0 ? "short" : "split"] += 1
    }),
    { seed: 31, numRuns: 400 },
  )
  expect(Math.min(...Object.values(reached))).toBeGreaterThan(10)
})

test("guests board at their hotel, and those without a bed can be left to make their own way", () => {
  const hotels = new Map([
    ["g0-0", "东湖宾馆"],
    ["g0-1", "云溪宾馆"],
  ])
  const plan = { ...planOf([9, 9]), buses: [bus("b0", 9), bus("b1", 9, { stop: "东湖宾馆南门" })] }
  const [{ runs, ownWay }] = proposeRiders(plan, contextOf([3], { hotels }), { ...WISH, lodgedOnly: true }, 0).shuttles
  expect([runs.map(({ riders }) => riders), ownWay]).toEqual([[["g0-1"], ["g0-0"]], ["g0-2"]])
})

test("a delegation stays together although only some of it have a bed", () => {
  const context = contextOf([4], { hotels: new Map([["g0-0", "云溪宾馆"]]) })
  expect(ridersOf(sharedOut(planOf([9, 9]), context), context).map(({ length }) => length)).toEqual([4, 0])
})

test("where only one bus runs, those of the other get a seat on it for that meeting alone", () => {
  const scopes = [{ role: "ATTEND", kind: "GROUP", ref: "g1", participationId: null }]
  const meetings = [
    meeting("opening", "开幕会", "PLENARY", NINE),
    { ...meeting("small", "座谈", "OTHER", NINE + 300), scopes },
  ]
  const context = contextOf([3, 2], { meetings })
  const plan = planOf([4, 3])
  const { put, shuttles } = proposeRiders({ ...plan, runs: [...plan.runs, run("b0", "small")] }, context, WISH, 0)
  expect(
    put.filter(({ participationId }) => participationId === "g1-0").map(({ meetingId, busId }) => [meetingId, busId]),
  ).toEqual([
    [null, "b1"],
    ["small", "b0"],
  ])
  expect(shuttles.flatMap(({ withoutBus }) => withoutBus)).toEqual([])
})

test("leave frees a seat, the substitute is offered it first, and only leave from everything leaves it behind", () => {
  const context = contextOf([2, 2])
  const plan = sharedOut(planOf([3, 3]), context)
  const [[absent]] = ridersOf(plan, context)
  const participants = [...context.participants, person("instead", { standsForId: absent })]
  const after = { ...context, participants, presence: onLeave(absent, undefined, "instead") }
  const shuttles = shuttlesOf(plan, after)
  expect(shuttles[0].withoutBus).toEqual(["instead"])
  expect(offersFor("instead", plan, shuttles, after).map(({ key }) => key)).toEqual(["b0", "b1", "ownWay"])
  expect(absentRiders(plan, shuttles, after.presence)).toEqual([absent])
  expect(absentRiders(plan, shuttles, onLeave(absent, { meetingId: "other", from: null, to: null }))).toEqual([])
})

test("a vehicle is in use from its departure to its return, and runs that overlap make one span", () => {
  const meetings = [0, 60, 400].map((after, at) => meeting(`m${at}`, "会", "OTHER", NINE + after))
  const spans = spansInUse(
    meetings.map(({ id }) => run("b0", id)),
    meetings,
  )
  expect(spans.map(({ from, to }) => [from - NINE, to - NINE])).toEqual([
    [-45, 145],
    [355, 485],
  ])
})

test("when seats are short, hotel guests ride first, also those who come to a smaller meeting only", () => {
  const town = contextOf([20, 20, 20, 20])
  const guests = town.participants.filter(({ groupId }) => groupId !== "g0").map(({ id }) => id)
  const hotels = new Map(guests.map((id) => [id, "云溪宾馆"]))
  const closing = meeting("closing", "闭幕会", "PLENARY", NINE + 300)
  const plan = planOf([35, 35])
  const runs = [...plan.runs, run("b0", "closing"), run("b1", "closing")]
  const presence = onLeave("g3-0", { meetingId: "opening", from: null, to: null })
  const context = { ...town, hotels, presence, meetings: [...town.meetings, closing] }
  const { shuttles } = proposeRiders({ ...plan, runs }, context, WISH, 0)
  expect(shuttles.map(({ withoutBus }) => withoutBus.length)).toEqual([9, 10])
  expect(shuttles.flatMap(({ withoutBus }) => withoutBus).filter((id) => hotels.has(id))).toEqual([])
})

test("the figures of a bus are those of one run, although its riders differ between meetings", () => {
  const town = contextOf([4])
  const presence = onLeave("g0-0", { meetingId: "opening", from: null, to: null })
  const context = {
    ...town,
    presence,
    meetings: [...town.meetings, meeting("closing", "闭幕会", "PLENARY", NINE + 300)],
  }
  const proposal = proposeRiders({ ...planOf([3]), runs: [run("b0"), run("b0", "closing")] }, context, WISH, 0)
  expect(new Set(proposal.put.map(({ participationId }) => participationId)).size).toBe(4)
  expect(proposedLoad(proposal, "b0")).toMatchObject({ riders: { length: 3 }, added: 3 })
})

test("a stop takes its minutes from the place that it names most fully", () => {
  const ways = [
    { from: "云溪宾馆", to: "会堂", minutes: 20 },
    { from: "会堂", to: "云溪宾馆东楼", minutes: 25 },
  ]
  const stops = ["云溪宾馆正门", "云溪宾馆东楼门前", "车站"]
  expect(stops.map((stop) => tableMinutes(ways, stop, "会堂"))).toEqual([20, 25, null])
})
