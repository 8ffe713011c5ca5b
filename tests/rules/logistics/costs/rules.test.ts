import { expect, test } from "vitest"
import { presenceIndex } from "@/lib/core/presence/rules/at-meeting"
import { leaveSpan, WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { headsOf, type PeopleByDay, plannedDays, realDays } from "@/lib/logistics/costs/rules/days"
import { plannedCosts, realCosts } from "@/lib/logistics/costs/rules/figures"
import { forbiddenKindsOf } from "@/lib/logistics/costs/rules/forbidden"
import { acceptedSentences, settlementGaps } from "@/lib/logistics/costs/rules/gaps"
import { dailyFen, quotaOn, SHIPPED_QUOTAS } from "@/lib/logistics/costs/rules/quotas"
import { againstQuota, billDifference, costOfOneMore, officeFenOf } from "@/lib/logistics/costs/rules/sums"
import type { CostLine, CostPart } from "@/lib/logistics/costs/schema"
import { costItemInput } from "@/lib/logistics/costs/schema/inputs"
import { wordsFor } from "@/lib/platform/messages"
import { onLeave } from "@/tests/rules/logistics/buses/ground"
import { meeting, NINE } from "@/tests/rules/workflows/readiness/clean-event"
import { person } from "@/tests/support/plain"

const line = (part: CostPart, fen: number): CostLine => ({ part, kind: "item", title: "", quantity: 0, fen })
const quota = { ...SHIPPED_QUOTAS[0], validFrom: "2026-01-01", lodgingFen: 300, mealsFen: 100, otherFen: 100 }

test.each([
  [1, "2025-12-31", 76_000],
  [1, "2026-01-01", 500],
  [1, "2027-01-01", 600],
  [2, "2027-01-01", 65_000],
  [0, "2027-01-01", null],
])("a meeting of class %i that begins on %s has the quota %s", (meetingClass, day, fen) => {
  const found = quotaOn([quota, { ...quota, validFrom: "2027-01-01", otherFen: 200 }], meetingClass, day)
  expect(found && dailyFen(found)).toBe(fen)
})

test("the quota caps the sum of its three parts, and nothing beside them", () => {
  const lines = [line("meals", 4000), line("other", 1000), line("outside", 9000), line("subsidy", 9000)]
  expect(againstQuota({ people: 5, personDays: 10, quota, lines })).toEqual({ capped: 5000, ceiling: 5000, over: 0 })
  expect(againstQuota({ people: 5, personDays: 9, quota, lines }).over).toBe(500)
})

test("one more person brings their own quota, unless they are counted already", () => {
  const budget = { people: 5, personDays: 10, quota, lines: [line("meals", 4800)] }
  const costs = { quota, budget, personFen: 1200, days: 2, unpriced: [], isSettled: false }
  expect(costOfOneMore({ costs })).toEqual({ fen: 1200, withinQuota: true })
  expect(costOfOneMore({ costs }, 200)).toEqual({ fen: 200, withinQuota: true })
  expect(costOfOneMore({ costs }, 201)).toEqual({ fen: 201, withinQuota: false })
  expect(costOfOneMore({ costs: { ...costs, isSettled: true } })).toBeNull()
})

test("days are planned from leave, and counted from the registers where one was kept", () => {
  const event = { startsOn: "2027-01-12", endsOn: "2027-01-14", zone: "Asia/Shanghai" }
  const ids = ["came", "ill", "late", "never", "staff", "stand-in"]
  const participants = ids.map((id) => ({ id, name: id, standsForId: id === "stand-in" ? "ill" : null }))
  const leave = {
    decision: "APPROVED",
    saidAt: new Date(0),
    reason: "",
    substituteName: "",
    substitutePost: "",
  } as const
  const presence = presenceIndex([
    { ...leave, participationId: "ill", answer: "SUBSTITUTE", scope: WHOLE_EVENT, substituteId: "stand-in" },
    {
      ...leave,
      participationId: "late",
      answer: "LEAVE",
      scope: leaveSpan("day", "2027-01-12", event.zone),
      substituteId: null,
    },
  ])
  const planned = plannedDays({ event, participants, meetings: [], presence })
  expect(headsOf(planned)).toEqual({ people: 5, personDays: 14 })
  const due = ["came", "ill", "late", "never"]
  const real = realDays(
    planned,
    [
      { day: "2027-01-12", startsAt: new Date("2027-01-12T01:00Z"), came: ["came"], due },
      { day: "2027-01-14", startsAt: new Date("2027-01-14T01:00Z"), came: ["late"], due },
    ],
    presence,
  )
  expect([...real.values()].map((people) => [...people].sort())).toEqual([
    ["came", "staff", "stand-in"],
    ["came", "late", "never", "staff", "stand-in"],
    ["late", "staff", "stand-in"],
  ])
})

test.each([
  ["1,200.5", 120_050],
  ["-80", -8000],
  ["０.１０", 10],
  ["0.001", undefined],
  ["一千", undefined],
  ["", undefined],
])("the amount %j is read as %s fen", (budget, fen) => {
  expect(costItemInput.safeParse({ eventId: "e", part: "other", title: "场租", budget }).data?.budget).toBe(fen)
})

test.each([
  ["白酒两瓶 葡萄酒 黄酒 茅台 卷烟 烟草 Beer", ["drink"]],
  ["纪念品 景区门票 购物卡 地方特产 欢迎晚宴 Souvenirs", ["treat"]],
  ["会场鲜花 背景板", ["hall"]],
  ["茅台礼盒", ["drink", "treat"]],
  ["云溪大酒店会议室 烟台考察材料印刷 旅游局汇报材料 烟草局汇报材料 医用酒精 宴会厅租金 温泉宾馆会议室", []],
])("each of %s is forbidden as %j", (titles, kinds) => {
  for (const title of titles.split(" ")) expect(forbiddenKindsOf(title), title).toEqual(kinds)
})

test("half a day's leave costs the day only of somebody who has no other meeting on it, in budget and settlement alike", () => {
  const event = { startsOn: "2027-01-13", endsOn: "2027-01-13", zone: "Asia/Shanghai" }
  const participants = [
    ...["came", "excused", "missing"].map((id) => person(id, { groupName: "城关" })),
    person("done", { groupName: "东山" }),
  ]
  const scopes = [{ role: "ATTEND", kind: "GROUP", ref: "城关", participationId: null }]
  const meetings = [
    meeting("opening", "开幕会", "PLENARY", NINE),
    { ...meeting("own", "城关代表团会议", "DELEGATION", NINE + 330), scopes },
  ]
  const morning = leaveSpan("morning", "2027-01-13", event.zone)
  const presence = new Map([...onLeave("excused", morning), ...onLeave("done", morning)])
  const planned = plannedDays({ event, participants, meetings, presence })
  const due = participants.map(({ id }) => id)
  const register = { day: "2027-01-13", meetingId: "opening", startsAt: fromMinutes(NINE), came: ["came"], due }
  const people = (days: PeopleByDay) => [...(days.get("2027-01-13") ?? [])].sort()
  expect(people(realDays(planned, [register], presence))).toEqual(["came", "excused"])
  expect(people(planned)).toEqual(["came", "excused", "missing"])
})

test("a settlement names those without a check-in once", () => {
  const unchecked = (part: CostPart, title: string): CostLine => ({
    part,
    kind: "unchecked",
    title,
    quantity: 2,
    fen: 0,
  })
  const said = (...lines: CostLine[]) =>
    acceptedSentences("e", { subsidyFen: 1 }, { lines }, { t: wordsFor("zh-CN", "costs"), locale: "zh-CN" })
  expect(said(unchecked("other", "城关"), unchecked("subsidy", ""))).toEqual([expect.stringContaining("城关 2 人")])
  expect(said(unchecked("subsidy", ""))).toEqual([expect.stringContaining("未计补贴")])
})

const NEED = { arrivesOn: "2027-01-11", leavesOn: "2027-01-14", source: "group" }

/** Two people need three nights, and a bed costs 100 fen. */
const lodgers = (at: string, lodging: object) => ({
  event: { startsOn: "2027-01-12", endsOn: "2027-01-14", zone: "Asia/Shanghai" },
  now: toMinutes(new Date(`2027-01-${at}+08:00`)),
  ...{ participants: [], meetings: [], presence: new Map(), items: [], claims: [], sittings: [], quota: null },
  account: { personDays: 6, subsidyFen: 0 },
  lodging: {
    hotels: [{ id: "h", name: "宾馆" }],
    rooms: [{ id: "r", hotelId: "h", beds: 2, priceFen: 200 }],
    needs: ["a", "b"].map((participationId) => ({ participationId, ...NEED })),
    ...{ stays: [], bill: [], ...lodging },
  },
})
const settled = (lodging: object) => realCosts(lodgers("20T10:00", lodging), { registers: [], trips: [] })
const billed = (...nights: string[]) => ({
  bill: nights.map((day) => ({ hotelId: "h", night: `2027-01-${day}`, rooms: 1, fen: 250 })),
})

test.each([
  [[], 600],
  [["11"], 400],
  [["11", "12", "13"], 0],
])("with bills for %j, the nights without a room are settled at an estimate of %i fen", (nights, fen) => {
  const settlement = settled(billed(...nights))
  const costs = { account: {}, present: { settlement }, openRegisters: [] }
  const gaps = settlementGaps("e", costs, { t: wordsFor("zh-CN", "costs"), locale: "zh-CN" })
  expect(officeFenOf(settlement.lines.filter(({ estimated }) => estimated))).toBe(fen)
  expect(gaps.map(({ href }) => href)).toEqual(fen > 0 ? ["/events/e/lodging/bill"] : [])
})

test("a later bill differs from the estimate of nights without a room, and not from nothing", () => {
  expect(billDifference(settled({}).lines, settled(billed("11", "12", "13")).lines)).toBe(150)
})

test.each([
  ["before the event", "10T10:00", true, 3],
  ["on its first day", "12T10:00", true, 2],
  ["on its first day, where the hotel gives out the rooms", "12T10:00", false, 6],
])("the budget counts the nights without a room as lodging does: %s", (_, at, isAllocated, nights) => {
  const stays = isAllocated ? [{ ...NEED, participationId: "a", roomId: "r", arrivesOn: "2027-01-12" }] : []
  const { lines } = plannedCosts(lodgers(at, { stays }), false).budget
  expect(lines.find(({ kind }) => kind === "unbooked").quantity).toBe(nights)
})
