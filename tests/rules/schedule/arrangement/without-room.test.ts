import { createTranslator } from "next-intl"
import { beforeAll, describe, expect, test } from "vitest"
import { fromMinutes } from "@/lib/kernel/interval"
import { sentenceText } from "@/lib/kernel/sentence"
import { timeOf } from "@/lib/kernel/zoned"
import { planAfter } from "@/lib/schedule/arrangement/rules/from-plan/back"
import { planWithout } from "@/lib/schedule/arrangement/rules/from-plan/candidates"
import { type Rearranged, withoutRoom } from "@/lib/schedule/arrangement/rules/without-room"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import arrangement from "@/messages/zh-CN/schedule/arrangement.json"
import { madeUpWeeks, weekTime } from "@/tests/support/arrangement/weeks"
import { at, meeting, planOf, ZONE } from "../conflicts/plans"
import { repairedSample, samplePlan } from "../conflicts/sample"

const t = createTranslator({ locale: "zh-CN", messages: { arrangement }, namespace: "arrangement" })
const clock = (minute: number): string => timeOf(fromMinutes(minute), ZONE)
const told = ({ meetingId, from, to, why }: Rearranged): string =>
  [
    meetingId,
    `${clock(from.start)}→${clock(to.start)}`,
    ...(from.roomId === to.roomId ? [] : [to.roomId]),
    why.map((sentence) => sentenceText(t, sentence, { locale: "zh-CN", zone: ZONE })).join("；"),
  ].join(" ")

const closed = (roomId: string, from: number, to: number) => ({ roomId, from, to, title: "会场停用" })

/** What the re-arrangement adds to the findings of the plan; a list of moves must have been found. */
function check(plan: ConflictPlan, loss: ReturnType<typeof closed>) {
  const found = withoutRoom(plan, loss)
  if (!found.ok) throw new Error(found.reason)
  const moves = found.moves.map(({ to, ...one }) => ({ ...one, roomId: to.roomId, from: to.start, to: to.end }))
  const before = new Set(findConflicts(plan).map((one) => one.id))
  const after = findConflicts(planAfter(planWithout(plan, loss), moves))
  return { moves: found.moves, arising: after.filter((one) => !before.has(one.id)).map((one) => one.id) }
}

const LOST = "会堂·hall 1月12日 周二 08:00–12:00 停用"
const AFTER = "须在“预备会议”之后举行"
const MOVED: Readonly<Record<string, readonly string[]>> = {
  "a town, everything from the first morning": [
    `0 09:00→12:30 ${LOST}`,
    `1 09:50→13:15 ${AFTER}`,
    `2 10:40→13:45 ${LOST}`,
  ],
  "a county, a chain said by hand": [
    `0 10:00→12:30 ${LOST}`,
    `1 10:40→13:10 ${LOST}`,
    "2 11:20→13:50 须在“主席团会议”之后举行",
  ],
  "a city, the opening in the afternoon": [`0 08:30→12:30 ${LOST}`, `1 09:45→13:45 ${AFTER}`],
  "a town that has a second hall": [`0 08:30→12:30 ${LOST}`, `1 09:10→13:10 ${LOST}`],
  "a province, 3,000 people and 114 meetings": [`0 09:00→12:30 ${LOST}`, `1 10:00→13:30 ${AFTER}`],
}

describe("the hall is lost on the first morning, and what depends on it moves along", () => {
  let sample: ConflictPlan
  beforeAll(async () => {
    sample = await repairedSample()
  })

  test("no debate stays before the opening, not even one whose way from it was too short already", async () => {
    const { plan } = await samplePlan()
    const { moves } = check(plan, closed("人民会堂/大礼堂", at("2027-01-13 08:00"), at("2027-01-13 12:00")))
    const opening = moves.find(({ meetingId }) => meetingId === "4")?.to.end ?? Infinity
    const debates = plan.meetings.filter(({ parentId }) => parentId === "5")
    const early = debates.filter(
      ({ id, from }) => (moves.find(({ meetingId }) => meetingId === id)?.to.start ?? from ?? 0) < opening,
    )
    expect([debates.length > 5, early.map(({ id }) => id)]).toEqual([true, []])
  })

  test("in the sample", () => {
    const { moves, arising } = check(sample, closed("人民会堂/大礼堂", at("08:00"), at("12:00")))
    expect(arising).toEqual([])
    expect(moves.map(told)).toEqual([
      "2 11:00→12:45 人民会堂·大礼堂 1月12日 周二 08:00–12:00 停用",
      "2.1 11:40→13:25 人民会堂·大礼堂 1月12日 周二 08:00–12:00 停用",
    ])
  })

  test.each(madeUpWeeks())("in $name", ({ name, plan }) => {
    expect(findConflicts(plan)).toEqual([])
    const { moves, arising } = check(plan, closed("hall", weekTime(1, "08:00"), weekTime(1, "12:00")))
    expect(arising).toEqual([])
    expect(moves.map(told)).toEqual(MOVED[name])
  })
})

test("35 debates move side by side when the plenary before them has to", () => {
  const plan = madeUpWeeks().at(-1)?.plan as ConflictPlan
  const { moves, arising } = check(plan, closed("hall", weekTime(3, "08:00"), weekTime(3, "12:00")))
  expect(arising).toEqual([])
  const starts = moves.map(({ from, to }) => `${clock(from.start)}→${clock(to.start)} ${from.roomId === to.roomId}`)
  expect([moves.length, new Set(starts)]).toEqual([36, new Set(["09:00→12:30 true", "14:30→14:45 true"])])
})

describe("what is kept", () => {
  const plan = planOf(
    [
      meeting("1", "09:00-10:00", "A", "p q"),
      meeting("2", "10:00-11:00", "B", "q", { waitsFor: [{ meetingId: "1", minutes: 0, days: 0 }] }),
      meeting("3", "14:00-15:00", "A", "r"),
    ],
    { settings: { meals: [] } },
  )
  const lost = closed("A", at("08:00"), at("10:00"))
  const moved = (...options: Parameters<typeof withoutRoom>) => {
    const found = withoutRoom(...options)
    return found.ok ? found.moves.map(told) : found
  }

  test("the room, if no more meetings have to move for that", () => {
    const alone = { ...plan, meetings: plan.meetings.filter(({ id }) => id !== "2") }
    expect(moved(alone, lost)).toEqual(["1 09:00→10:00 会堂·A 1月12日 周二 08:00–10:00 停用"])
    expect(moved(plan, lost)).toEqual(["1 09:00→09:00 B 会堂·A 1月12日 周二 08:00–10:00 停用"])
  })
  test("the time, if that is preferred", () => {
    const alone = { ...plan, meetings: plan.meetings.filter(({ id }) => id !== "2") }
    expect(moved(alone, lost, { prefer: "time" })).toEqual(["1 09:00→09:00 B 会堂·A 1月12日 周二 08:00–10:00 停用"])
  })
  test("what has begun; what is over does not matter", () => {
    expect(moved(plan, lost, { now: at("09:30") })).toEqual({ ok: false, reason: "nowhere", meetingIds: ["1"] })
    expect(moved(plan, lost, { now: at("12:00") })).toEqual([])
  })
  test("nothing is hit", () => {
    expect(moved(plan, closed("far", at("08:00"), at("20:00")))).toEqual([])
  })
  test("a meeting that has no other place is named", () => {
    const rooms = plan.rooms.filter(({ id }) => id === "A")
    const only = { ...plan, rooms, meetings: plan.meetings.slice(0, 1) }
    expect(moved(only, closed("A", at("00:00"), at("23:59")))).toEqual({
      ok: false,
      reason: "nowhere",
      meetingIds: ["1"],
    })
  })
})
