import { expect, test } from "vitest"
import { SHIPPED_TEMPLATES } from "@/lib/session/tasks/data/templates"
import { templateItems } from "@/lib/session/tasks/rules/template-table"

const read = (text: string) =>
  templateItems(
    text
      .trim()
      .split("\n")
      .map((line) => line.split("|")),
  )

test.each(Object.entries(SHIPPED_TEMPLATES))("%s is read whole", (_, text) => {
  expect(read(text).notes).toEqual([])
  expect(read(text).items).toHaveLength(text.trim().split("\n").length)
})

test("a circle of predecessors and an unreadable row are named, and the rest is kept", () => {
  const { items, notes } = read(`
1|活动|会场|开门||会前1个工作日|2
2|活动|会场|取钥匙||会前1个工作日|1
3|活动|会场|开灯||尽快|
4|活动|会场|通风||会前1个工作日|1`)
  expect(items.map(({ title }) => title)).toEqual(["开门", "取钥匙", "通风"])
  expect(items[2]?.afterIds).toEqual(["1"])
  expect(items.slice(0, 2).flatMap(({ afterIds }) => afterIds).length).toBeLessThan(2)
  expect(notes.map((note) => JSON.stringify(note))).toEqual([
    expect.stringContaining("开灯"),
    expect.stringContaining("取钥匙"),
  ])
})

test.each([
  ["会前3天", "before", null, 4320],
  ["会前半小时", "before", null, 30],
  ["会前 ５ 个工作日", "before", 5, null],
  ["提前两周", "before", null, 20_160],
  ["散会后一个半小时内", "after", null, 90],
  ["会议开始后10分钟", "during", null, 10],
  ["会前一天下午5点前", "before", null, null],
  ["会前一个月", "before", null, null],
])("the deadline %s is read as the task line reads it", (due, stage, leadDays, leadMinutes) => {
  expect(read(`1|活动|会场|开门||${due}`)).toMatchObject({ items: [{ stage, leadDays, leadMinutes }], notes: [] })
})

test.each(["1月11日", "明天", "会前3天左右或更早", "会前一天8点", "会前几天", "座谈会前1小时"])(
  "the deadline %s is named, and its row is not used",
  (due) => {
    expect(read(`1|活动|会场|开门||${due}`)).toMatchObject({ items: [], notes: [{ values: { column: "期限" } }] })
  },
)

test.each([
  ["每次会议", ["meeting"]],
  ["所有会议", ["meeting"]],
  ["整个活动", ["event"]],
  ["全体会议、主席团会议", ["PLENARY", "PRESIDIUM"]],
  ["每次全体会议和预备会议", ["PLENARY", "PREPARATORY"]],
  ["各代表团会议 用餐", ["DELEGATION", "MEAL"]],
])("a row for %s is for %j", (cell, scopes) => {
  expect(read(`1|${cell}|会场|开门||会前1小时`)).toMatchObject({ items: [{ scopes }], notes: [] })
})

test("a kind of meeting that is not a usual one is named", () => {
  expect(read("1|全体会议、座谈|会场|开门||会前1小时").notes).toEqual([
    { key: "template.ownKinds", values: { names: { list: ["座谈"] } } },
  ])
})

test("proof and priority can be answered with yes or no", () => {
  const { items } = read("1|活动|会场|开门||会前1小时||×|√\n2|活动|会场|关门||会后1小时||需要|否")
  expect(items).toMatchObject([
    { proof: "tick", priority: 1 },
    { proof: "words", priority: 2 },
  ])
})
