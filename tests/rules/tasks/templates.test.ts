import { expect, test } from "vitest"
import { SHIPPED_TEMPLATES } from "@/lib/tasks/data/templates"
import { templateItems } from "@/lib/tasks/rules/template-table"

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
