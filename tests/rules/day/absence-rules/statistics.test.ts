import { expect, it } from "vitest"
import { attendanceStatistics } from "@/lib/day/absence-rules/rules/statistics"
import { wordsFor } from "@/lib/platform/messages"

const records = [{ person: "p", date: "2027-03-09", standing: "present" }]

it.each([
  ["congress", "城关镇代表团", "按代表团", ["姓名", "代表团"], ["丁香", "城关镇代表团"]],
  ["committee", "第一组", "按组别", ["姓名", "组别"], ["丁香", "第一组"]],
  ["committee", "", undefined, ["姓名", "应到"], ["丁香", 1]],
] as const)("a %s with the group “%s” is summed up %s", (assembly, groupName, title, columns, cells) => {
  const people = [{ personId: "p", name: "丁香", groupName }]
  const t = wordsFor("zh-CN", "absenceRules")
  const { byGroup, byPerson } = attendanceStatistics(people, records, "2027", t, assembly)
  expect(byGroup?.title).toBe(title)
  expect(byPerson.columns.slice(0, 2).map(({ header }) => header)).toEqual(columns)
  expect(byPerson.rows[0].slice(0, 2)).toEqual(cells)
})
