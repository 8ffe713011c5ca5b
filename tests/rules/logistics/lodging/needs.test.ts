import { expect, test } from "vitest"
import type { MeetingPlan } from "@/lib/core/meetings/schema"
import { presenceIndex, type Said } from "@/lib/core/presence/rules/at-meeting"
import { exclusionOf, limitedToTime } from "@/lib/core/presence/rules/dated"
import { leaveSpan, WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { floorOf, roomNumbersIn } from "@/lib/logistics/lodging/rules/labels"
import { misfitsOf } from "@/lib/logistics/lodging/rules/misfits"
import { needsOf } from "@/lib/logistics/lodging/rules/needs"
import { lacking, leftBehind, releasesOf, shortened, situationOf } from "@/lib/logistics/lodging/rules/situation"
import type { Lodging, Wishes } from "@/lib/logistics/lodging/schema"
import { meeting, NINE } from "@/tests/rules/workflows/readiness/clean-event"
import { person } from "@/tests/support/plain"

const event = { startsOn: "2027-01-12", endsOn: "2027-01-15", zone: "Asia/Shanghai" }
const none: Wishes = { entered: [], groups: [], receipts: [], rule: { upToRank: 0, titles: [] } }
const whole: Wishes = {
  ...none,
  groups: [{ groupId: "g", category: null, arrivesOn: "2027-01-11", leavesOn: "2027-01-15" }],
}
const deputy = { ...person("甲"), id: "甲", sex: "MALE", groupId: "g", rank: null, standsForId: null } as const
const away = (scope: Said["scope"], substituteId: string | null = null): Said => ({
  participationId: "甲",
  scope,
  answer: substituteId ? "SUBSTITUTE" : "LEAVE",
  decision: "APPROVED",
  saidAt: new Date(0),
  reason: "",
  substituteName: "",
  substitutePost: "",
  substituteId,
})
const day = (date: number) => leaveSpan("day", `2027-01-${date}`, event.zone) ?? WHOLE_EVENT
const daysOf = (wishes: Wishes, said: Said[] = [], people = [deputy]) =>
  needsOf(event, people, presenceIndex(said), wishes).map(
    (need) => `${need.participationId} ${need.arrivesOn.slice(8)}-${need.leavesOn.slice(8)}`,
  )

test.each([
  ["11日 15:00", 4, "11-15"],
  ["1月11日下午 G1234 次", 2, "11-13"],
  ["2027-01-12 02:00", 4, "11-15"],
  ["12日凌晨2点到站", 3, "11-15"],
  ["1月12日 07:30", 3, "12-15"],
  ["2027-01-12 00:00:00", 3, "12-15"],
  ["自驾", 4, "11-15"],
  ["", 2, "12-14"],
])("a receipt that arrives %s for %i nights needs %s", (arrival, nights, expected) => {
  const receipts = [{ participationId: "甲", arrival, nights, wheelchair: false, along: 0 }]
  expect(daysOf({ ...whole, receipts })).toEqual([`甲 ${expected}`])
})

test("what is entered goes first, leave shortens a stay at its ends, and a substitute takes it over", () => {
  const entered = [{ participationId: "甲", arrivesOn: null, leavesOn: null, single: null, stepFree: false }]
  expect(daysOf({ ...whole, entered })).toEqual([])
  expect(daysOf(whole, [away(WHOLE_EVENT)])).toEqual([])
  expect(daysOf(whole, [{ ...away(WHOLE_EVENT), decision: "PENDING" }])).toEqual(["甲 11-15"])
  expect(daysOf(whole, [away(day(13))])).toEqual(["甲 11-15"])
  expect(daysOf(whole, [away(day(12)), away(day(14)), away(day(15))])).toEqual(["甲 12-14"])
  const afternoon = leaveSpan("afternoon", "2027-01-14", event.zone) ?? WHOLE_EVENT
  expect(daysOf(whole, [away(afternoon)])).toEqual(["甲 11-15"])
  expect(daysOf(whole, [away(afternoon), away(day(15))])).toEqual(["甲 11-14"])
  const both = [deputy, { ...deputy, id: "乙", standsForId: "甲" }]
  expect(daysOf(whole, [away(WHOLE_EVENT, "乙")], both)).toEqual(["乙 11-15"])
  expect(daysOf(whole, [away({ meetingId: "m", from: null, to: null }, "乙")], both)).toEqual(["甲 11-15"])
})

test.each([
  ["falls ill", "12T08", "11-12"],
  ["falls ill", "13T15", "11-13"],
  ["returns", "13T10", "13-15"],
  ["joins", "13T10", "13-15"],
  ["joins", "13T15", "13-15"],
])("somebody who %s on %s needs the nights %s", (what, hour, expected) => {
  const at = new Date(`2027-01-${hour}:00+08:00`)
  const entry = what === "joins" ? exclusionOf("甲", "unlisted") : away(WHOLE_EVENT)
  const dated = what === "falls ill" ? limitedToTime(entry, at, null, []) : limitedToTime(entry, null, at, [])
  expect(daysOf(whole, [dated])).toEqual([`甲 ${expected}`])
})

test("a title gives a single only when it is the whole of a duty or post", () => {
  const people = [
    { duty: "团长" },
    { duty: "副团长" },
    { post: "县委副书记、县长" },
    { post: "副县长" },
    { rank: 2 },
    { rank: 3 },
  ]
  const rule = { upToRank: 2, titles: ["团长", "县长"] }
  const needs = needsOf(
    event,
    people.map((more, at) => ({ ...deputy, id: String(at), ...more })),
    new Map(),
    { ...whole, rule },
  )
  expect(needs.map(({ single }) => single)).toEqual([true, false, true, false, true, false])
})

test("nights that were slept stay on the bill, and a latecomer needs none that have passed", () => {
  const nights = { arrivesOn: "2027-01-11", leavesOn: "2027-01-15" }
  const lodging: Lodging = {
    hotels: [],
    rooms: [{ id: "r", hotelId: "h", floor: "3", number: "301", beds: 2, stepFree: false, priceFen: 0 }],
    stays: [{ participationId: "甲", roomId: "r", bed: 1, sharesAs: "MALE", pinned: false, ...nights }],
    needs: [{ participationId: "乙", single: false, stepFree: false, source: "group", ...nights }],
    wishes: none,
    bill: [],
    taken: [],
  }
  const situation = situationOf(lodging, [deputy, { ...deputy, id: "乙" }], "2027-01-13")
  expect(shortened(situation).map(({ person }) => person.id)).toEqual(["乙"])
  expect([...releasesOf(leftBehind(situation))]).toMatchObject([
    ["甲", { arrivesOn: "2027-01-11", leavesOn: "2027-01-13" }],
  ])
  expect(lacking(situation).map(({ wanted }) => wanted)).toMatchObject([{ id: "乙", arrivesOn: "2027-01-13" }])
})

test.each([
  ["301-303、305", "301 302 303 305"],
  ["Ａ０８至Ａ１０ 312室", "A08 A09 A10 312"],
  ["2-301, 2-302-2-303", "2-301 2-302 2-303"],
  ["305-301", undefined],
  ["101-999", undefined],
])("the room numbers %s", (typed, expected) => {
  expect(roomNumbersIn(typed)?.join(" ")).toBe(expected)
})

test("floors are read as written, or from the number", () => {
  const given = [
    ["三楼", ""],
    ["12F", ""],
    ["贵宾楼", ""],
    ["", "1208"],
    ["", "0312"],
    ["", "牡丹厅"],
  ]
  expect(given.map(([floor, number]) => floorOf(floor, number))).toEqual(["3", "12", "贵宾楼", "12", "3", "1"])
})

test("a receipt of no nights goes before the delegation's, and one that is silent does not", () => {
  const saying = (nights: number | null): Wishes => ({
    ...whole,
    receipts: [{ participationId: "甲", arrival: "", nights, wheelchair: false, along: 0 }],
  })
  expect([daysOf(saying(0)), daysOf(saying(null))]).toEqual([[], ["甲 11-15"]])
})

test("nights that are held for a meeting are not offered to be given up while they are named as missing", () => {
  const nights = { arrivesOn: "2027-01-11", leavesOn: "2027-01-15" }
  const asked = { participationId: "甲", arrivesOn: "2027-01-11", leavesOn: "2027-01-12" }
  const lodging: Lodging = {
    hotels: [],
    rooms: [{ id: "r", hotelId: "h", floor: "3", number: "301", beds: 2, stepFree: false, priceFen: 0 }],
    stays: [{ participationId: "甲", roomId: "r", bed: 1, sharesAs: "MALE", pinned: false, ...nights }],
    needs: [{ ...asked, single: false, stepFree: false, source: "receipt" }],
    wishes: none,
    bill: [],
    taken: [],
  }
  const situation = situationOf(lodging, [deputy], "2027-01-01")
  const advice = (meetings: MeetingPlan[]) => {
    const { missing } = misfitsOf(situation, event, { participants: [deputy], presence: new Map(), meetings }, 0)
    return { add: missing.length, giveUp: leftBehind(situation, missing).length }
  }
  expect(advice([])).toEqual({ add: 0, giveUp: 1 })
  expect(advice([meeting("opening", "开幕会", "PLENARY", NINE)])).toEqual({ add: 1, giveUp: 0 })
})

test.each([
  ["group", "2027-01-15", null],
  ["entered", "2027-01-15", null],
  ["group", "2027-01-14", "nights"],
  ["entered", "2027-01-14", "nights"],
] as const)("a guest (%s) who is back on %s lacks only nights to come", (source, tonight, lack) => {
  const guest = { participationId: "甲", arrivesOn: "2027-01-11" }
  const lodging: Lodging = {
    hotels: [],
    rooms: [{ id: "r", hotelId: "h", floor: "3", number: "301", beds: 2, stepFree: false, priceFen: 0 }],
    stays: [{ ...guest, leavesOn: "2027-01-13", roomId: "r", bed: 1, sharesAs: "MALE", pinned: false }],
    needs: [{ ...guest, leavesOn: "2027-01-15", single: false, stepFree: false, source }],
    wishes: none,
    bill: [],
    taken: [],
  }
  const situation = situationOf(lodging, [deputy], tonight)
  const meetings = [meeting("closing", "闭幕会", "PLENARY", Date.parse("2027-01-15T09:00+08:00") / 60_000)]
  const { missing } = misfitsOf(situation, event, { participants: [deputy], presence: new Map(), meetings }, 0)
  expect([missing, situation.lodgers.get("甲")?.lack]).toEqual([[], lack])
})
