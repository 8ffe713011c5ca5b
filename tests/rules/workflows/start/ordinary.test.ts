import { expect, test } from "vitest"
import { recogniseTables } from "@/lib/workflows/start/rules/recognise"
import { headingsOf, titleIn } from "@/lib/workflows/start/rules/title"
import { peopleInOrder, proposeTopTable } from "@/lib/workflows/start/rules/top-table"

test.each([
  ["某公司年度工作会议参会名单", "某公司年度工作会议"],
  ["Spring Forum 2027 – Delegate list", "Spring Forum 2027"],
  ["Agenda for the Annual Meeting", "Annual Meeting"],
  ["Meeting rooms", ""],
])("the title in %s", (heading, title) => {
  expect(titleIn(headingsOf({ sheet: "", rows: [[heading]] }))).toBe(title)
})

test.each([
  "工作事项,负责人,完成时间;订餐,王明,3月1日;印资料,李华,3月2日",
  "Task,Owner,Due;Print Badges,Ann Young,1 March",
])("tasks are no people: %s", (text) => {
  const rows = text.split(";").map((row) => row.split(","))
  expect(recogniseTables([{ sheet: "", rows }], "2027-01-01").parts[0]?.kind).toBeNull()
})

test.each([
  [[{ post: "Treasurer" }, { post: "Secretary to the President" }, { post: "President" }], "20"],
  [[{ post: "总经理" }, { post: "总经理" }, { post: "总经理" }, { post: "县长" }], "3"],
  [[{ post: "董事长", remark: "不上主席台" }, { remark: "主席台" }], "1"],
  [["2", "No", "1"].map((text) => ({ kept: [{ heading: "Head table", text }] })), "20"],
])("the top table of %j", (people, ids) => {
  expect(
    proposeTopTable(
      people.map((person, at) => ({ id: `${at}`, unit: `${at}`, post: "", remark: "", kept: [], ...person })),
    ).join(""),
  ).toBe(ids)
})

test("typed names keep their order, and namesakes are not guessed", () => {
  const people = ["Zoë Abbott", "王明", "李华", "Tom Reed", "Tom Reed"].map((name, at) => ({ id: `${at}`, name }))
  expect(peopleInOrder("1. 李华 王明\nzoe abbott, Tom Reed; Bob", people)).toEqual({
    ids: ["2", "1", "0"],
    unclear: ["Tom Reed", "Bob"],
  })
})
