import { expect, test } from "vitest"
import { judgedSchedule } from "@/tests/support/imports/lists/schedule"
import { sheetOf } from "@/tests/support/imports/read"

const GROUPS = [
  { name: "城关镇代表团", shortName: "城关", kind: "DELEGATION" },
  { name: "东山镇代表团", shortName: "东山", kind: "DELEGATION" },
  { name: "秘书组", shortName: "秘书", kind: "WORKGROUP" },
]
const answers = { "room:城关镇代表团会议室": "第一会议室", "room:东山镇代表团会议室": "第二会议室" }
const read = (row: string, options: object = { answers }) =>
  judgedSchedule([sheetOf(`日期|时间|会议名称|地点|参加人员\n2026-03-03|14:30-17:00|${row}`)], {
    groups: GROUPS,
    ...options,
  })
const meetingsOf = ({ writes }) =>
  writes.items.map(({ entry: { title, roomId, scopes } }) => [title, roomId, scopes.map(({ ref }) => ref).join()])

test("a row for the rooms of all delegations asks for each room, and becomes a meeting of each", () => {
  const row = "代表团会议|各代表团会议室|各代表团"
  expect(read(row, {}).open.map(({ key }) => key)).toEqual(Object.keys(answers))
  expect(meetingsOf(read(row))).toEqual([
    ["城关镇代表团会议", "第一会议室", "城关镇代表团"],
    ["东山镇代表团会议", "第二会议室", "东山镇代表团"],
  ])
})

test("without a room, the title says that each delegation meets by itself", () => {
  expect(meetingsOf(read("各代表团审议报告||全体代表"))).toEqual([
    ["城关镇代表团审议报告", null, "城关镇代表团"],
    ["东山镇代表团审议报告", null, "东山镇代表团"],
  ])
})

test("all delegations in one room, and their heads, have one meeting", () => {
  expect(meetingsOf(read("代表团会议|大礼堂|各代表团"))).toEqual([["代表团会议", "大礼堂", "DEPUTY"]])
  expect(meetingsOf(read("各代表团团长会议||各代表团团长"))).toHaveLength(1)
  expect(meetingsOf(read("报到||各代表团"))).toHaveLength(1)
})

test("those who belong to no delegation are named, and so is a list without delegations", () => {
  expect(read("分组审议|各团驻地|全体代表、列席人员").problems).toEqual(["delegations_only"])
  expect(read("代表团会议||各代表团", { groups: [] }).problems).toEqual(["delegations_missing"])
})
