import { expect, test } from "vitest"
import { findGroupSlots } from "@/lib/core/meetings/rules/group-slots"
import { movedMeetings } from "@/lib/core/meetings/rules/moved"
import { wordsFor } from "@/lib/platform/messages"
import { alternatives, solvingMoves } from "@/lib/schedule/conflicts/rules/alternatives"
import { findConflicts } from "@/lib/schedule/conflicts/rules/conflicts"
import { moveEffect, planWith } from "@/lib/schedule/conflicts/rules/move-effect"
import { prepare } from "@/lib/schedule/conflicts/rules/prepare"
import { foldSlotConflicts } from "@/lib/schedule/conflicts/rules/slot-conflicts"
import { findingSentence } from "@/lib/schedule/conflicts/rules/words"
import { scheduleDocument } from "@/lib/session/documents/rules/schedule"
import { signInDocument } from "@/lib/session/documents/rules/sign-in"
import { planParts } from "@/lib/workflows/handbook/rules/parts"
import { withFollowers } from "@/lib/workflows/late-change/rules/followers"
import { at, meeting, planOf, room } from "@/tests/rules/schedule/conflicts/plans"
import { bigHall } from "@/tests/support/paper-plan"
import { sessionPeople, sessionPlan } from "@/tests/support/paper-session"

test.each([
  ["#会议", "城关镇代表团|解放军和武警代表团", "代表团会议"],
  ["#审议报告", "第一代表团|第二代表团", "各代表团审议报告"],
  ["分组审议（#）", "城关镇代表团|东山镇代表团", "分组审议"],
  ["#讨论", "第一组|第二组", "分组讨论"],
  ["分组讨论", "经济界|教育界", "分组讨论"],
  ["Breakout: #", "North|South", "Breakout"],
  ["# discussion", "Group A|Group B", "Group discussion"],
  ["Breakout #", "1|2", "Breakout"],
  ["# meeting", "Audit|Finance", undefined],
  ["#", "Coins|Maps|Stamps", undefined],
  ["分组讨论", "全体代表|全体代表", undefined],
])("%s for %s is the slot %s", (pattern, groups, title) => {
  const meetings = groups
    .split("|")
    .map((scopeText, n) =>
      meeting(`m${n}`, "09:00-10:00", "", "", { title: pattern.replace("#", scopeText), scopeText }),
    )
  expect(findGroupSlots(meetings).get("m1")?.title).toBe(title)
})

const groups = ["p q", "r s", "t u"].map((people, n) => meeting(`第${n + 1}组讨论`, "14:00-15:00", `R${n}`, people))
const plan = planOf(
  [
    meeting("早会", "08:00-09:00", "A", "w"),
    ...groups,
    meeting("主席团", "14:30-15:30", "A", "p r t"),
    meeting("晚会", "19:00-20:00", "A", "w"),
  ],
  { rooms: ["A", "R0", "R1", "R2"].map((id) => room(id)) },
)

test("a meeting over a slot is one conflict, and every proposal clears it for all groups", () => {
  const prepared = prepare(plan)
  const single = findConflicts(plan, prepared)
  const folded = foldSlotConflicts(single, prepared)
  expect([single.length, folded.length]).toEqual([3, 1])
  expect(findingSentence(folded[0], prepared).values).toMatchObject({ a: "分组讨论", b: "主席团", count: 3 })
  expect(solvingMoves(single[0], prepared)[0].meetingId).toBe("主席团")
  const offers = alternatives(folded[0], prepared)
  expect([offers[0].meetingId, offers.at(-1).slot]).toEqual(["主席团", true])
  for (const offer of offers) expect(findConflicts(planWith(plan, movedMeetings(plan.meetings, offer)))).toEqual([])
})

test.each([
  ["主席团", "A", "16:00", 1],
  ["第1组讨论", "R0", "16:00", 0],
])("moving only %s to %s at %s solves %i conflicts of a slot", (meetingId, roomId, time, count) => {
  const { solved } = moveEffect(plan, { meetingId, roomId, from: at(time), to: at(time) + 60, family: false })
  expect(solved).toHaveLength(count)
})

test("a new time moves all groups, and a new room only one", () => {
  const move = { meetingId: groups[1].id, roomId: "A", from: at("14:00"), to: at("15:00"), family: true, slot: true }
  expect(movedMeetings(groups, move)).toHaveLength(1)
  const { moved } = withFollowers(plan, { ...move, from: at("10:00"), to: at("11:00") }, () => true)
  expect(moved.map(({ roomId, from }) => [roomId, from])).toEqual(["A", "R0", "R2"].map((id) => [id, at("10:00")]))
})

const session = sessionPlan(sessionPeople(90), bigHall(10, 12))
const paperOf = (changes: object) => ({
  plan: { ...session, ...changes },
  version: 1,
  now: new Date(0),
  locale: "zh-CN" as const,
  t: wordsFor("zh-CN", "documents"),
})
const chapter = (paper, name: string) =>
  planParts(paper, wordsFor("zh-CN", "handbook"), "DEPUTY", "").find(({ key }) => key === name).tables

test("published slots without a parent row print one line and one agenda each, and share a table of rooms", () => {
  const agenda = [{ title: "审议报告", minutes: null, speaker: "" }]
  const paper = paperOf({
    meetings: session.meetings.filter(({ parentId }) => parentId).map((row) => ({ ...row, parentId: null, agenda })),
  })
  const { days, rooms } = scheduleDocument(paper)
  expect(days.flatMap(({ rows }) => rows)).toMatchObject(
    Array(2).fill({ title: "各代表团审议政府工作报告", notes: ["审议报告"] }),
  )
  expect(rooms).toHaveLength(1)
  expect(
    ["schedule", "agenda", "discussionRooms"].map((name) => chapter(paper, name).map(({ rows }) => rows.length)),
  ).toEqual([[1, 1], [1, 1], [session.groups.length]])
})

test("an observer attached to a delegation is listed apart from its deputies", () => {
  const deputy = session.people.find(({ category, groupId }) => category === "DEPUTY" && groupId)
  const observer = {
    ...deputy,
    id: session.people.find(({ id }) => id !== deputy.id).id,
    name: "林溪",
    category: "OBSERVER",
  }
  const paper = paperOf({ people: [deputy, observer], seating: [] })
  for (const lists of [chapter(paper, "lists"), signInDocument(paper, "opening").sheets])
    expect(lists.map(({ title, rows }) => [title, rows.length])).toEqual([
      [deputy.groupName, 1],
      [expect.stringContaining("列席"), 1],
    ])
})
