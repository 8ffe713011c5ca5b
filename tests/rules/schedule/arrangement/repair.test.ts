import { expect, test } from "vitest"
import { fromMinutes } from "@/lib/kernel/interval"
import { timeOf } from "@/lib/kernel/zoned"
import { isRepair, repair } from "@/lib/schedule/arrangement/rules/fewest/repair"
import { type ArrangeForm, askedBy, usualFor } from "@/lib/schedule/arrangement/rules/from-plan/asked"
import { withoutNeedless } from "@/lib/schedule/arrangement/rules/from-plan/reasons"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { at, meeting, planOf, ZONE } from "../conflicts/plans"
import { samplePlan } from "../conflicts/sample"

const form = (plan: ConflictPlan, more: Partial<ArrangeForm>): ArrangeForm => ({
  what: "repair",
  chosen: [],
  loss: { roomId: "", day: "", from: "", to: "" },
  ...usualFor("repair"),
  days: ["2027-01-12", "2027-01-13", "2027-01-14", "2027-01-15"],
  dayFrom: 480,
  dayTo: 1230,
  rooms: plan.rooms.map(({ id }) => id),
  breakMinutes: 10,
  keepOrder: true,
  sameVenue: true,
  keepMeals: true,
  compact: false,
  ...more,
})
const askOf = (plan: ConflictPlan, more: Partial<ArrangeForm> = {}) =>
  askedBy(form(plan, more), plan, findConflicts(plan), "停用")

test("the errors of the sample are mended with one move each", async () => {
  const { plan } = await samplePlan()
  const found = repair(askOf(plan))
  if (!found.ok) throw new Error("not repaired")
  const told = found.moves.map(
    ({ meetingId, from, roomId }) => `${meetingId} ${timeOf(fromMinutes(from), ZONE)} ${roomId}`,
  )
  expect(told).toEqual([
    "5.4 10:45 云溪宾馆/第四会议室",
    "8.7 14:30 云溪宾馆/第七会议室",
    "9 19:00 人民会堂/主席团会议室",
    "11.1 10:20 人民会堂/主席团会议室",
  ])
})

test("what is already broken elsewhere stays as it is", () => {
  const plan = planOf([
    meeting("1", "09:00-10:00", "A", "p"),
    meeting("2", "09:00-10:00", "A", "q"),
    meeting("3", "09:00-10:00", "B", "r"),
    meeting("4", "09:30-10:30", "far", "r"),
  ])
  const found = repair(askOf(plan, { what: "chosen", chosen: ["1"] }))
  expect(found.ok && found.moves.map(({ meetingId }) => meetingId)).toEqual(["1"])
})

test("only a plan that is to be kept is repaired, and only meetings that have a place", () => {
  const plan = planOf([meeting("1", "09:00-10:00", "A", "p"), meeting("2", "", "", "q", { minutes: 30 })])
  const chosen = (id: string, more: Partial<ArrangeForm> = {}) => askOf(plan, { what: "chosen", chosen: [id], ...more })
  expect([chosen("1"), chosen("2"), chosen("1", { keep: "normal" })].map(isRepair)).toEqual([true, false, false])
})

test("of a proposal that moves too much, what nothing forces is taken back: the whole move, or the change of room", () => {
  const plan = planOf([
    meeting("1", "09:00-10:00", "A", "p"),
    meeting("2", "09:00-10:00", "A", "q"),
    meeting("3", "11:00-12:00", "B", "r"),
    meeting("4", "14:00-15:00", "B", "s"),
  ])
  const move = (meetingId: string, from: string, roomId: string) => {
    const start = at(from)
    return { meetingId, revision: 0, roomId, from: start, to: start + 60 }
  }
  const proposed = [move("2", "10:00", "far"), move("3", "15:00", "B"), move("4", "16:00", "A")]
  expect(withoutNeedless(plan, proposed)).toEqual([move("2", "10:00", "A")])
})
