import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterAll, expect, test } from "vitest"
import { countChecked } from "@/lib/core/meetings/rules/checked"
import { indexRoster } from "@/lib/core/meetings/rules/roster-index"
import { sheetOf } from "@/tests/support/imports/read"
import { byCommand, onPage } from "@/tests/support/imports/schedule-readers"
import { randomOf } from "@/tests/support/random"

const folder = mkdtempSync(join(tmpdir(), "schedules-"))
afterAll(() => rmSync(folder, { recursive: true }))
function saved(name: string, text: string): string {
  writeFileSync(join(folder, name), text)
  return join(folder, name)
}
const withColumn = (heading: string, ...cells: string[]): string =>
  saved(
    "column.csv",
    [`Title,Date,Time,${heading}`, ...cells.map((cell, at) => `Audit ${at},2027-03-15,9:00-10:00,"${cell}"`)].join(
      "\n",
    ),
  )

test.each([
  ["县委常委、常务副县长郝守仁", ["郝守仁"]],
  ["县水利局局长 丁香", ["丁香"]],
  ["县水利局郝守仁局长", ["郝守仁"]],
  ["省农科院研究员欧阳明远", ["欧阳明远"]],
  ["郝守仁（县水利局，高级工程师）", ["郝守仁"]],
  ["县长郝守仁和副县长丁香", ["郝守仁", "丁香"]],
  ["县发展和改革局局长郝守仁", ["郝守仁"]],
  ["郝守仁 丁香", ["郝守仁", "丁香"]],
  ["Ines Dorran (Fenwick & Sons, Leeds) & Seán O’Dowd", ["Ines Dorran", "Seán O’Dowd"]],
  ["Marta Quill, Ines Dorran, and Jan de Wit", ["Marta Quill", "Ines Dorran", "Jan de Wit"]],
  ["Head of Finance Marta Quill", ["Marta Quill"]],
  ["Marta Quill, Treasurer", ["Marta Quill"]],
  ["Chair: Marta Quill – Harlow Trust", ["Marta Quill"]],
  ["Health and Safety Committee", []],
  ["县总工会主席", []],
])("%s names %j, with a list of people and without", async (cell, people) => {
  const file = withColumn("Speaker", cell)
  const command = await byCommand(file)
  const page = await onPage(file, { people })
  expect([command.people, page.meetings]).toEqual([people, command.meetings])
  expect(page.problems).toEqual(people.length > 0 ? [] : ["chair_unknown"])
})

test("a meeting counts as having people only if somebody was found", async () => {
  const { plan } = await byCommand(withColumn("Speaker", "Marta Quill", "to be named"))
  expect(countChecked(plan.meetings, indexRoster(plan.participants))).toEqual({
    meetings: 2,
    withRoom: 0,
    withPeople: 1,
  })
})

test.each([
  ["Spot", "Oak", true],
  ["Convenor", "Marta Quill", true],
  ["汇报", "郝守仁", true],
  ["Track", "Open Data", false],
  ["承办单位", "县水利局", false],
  ["More", "https://example.org/a", false],
  ["Blurb", "What the survey of the river found.", false],
  ["Ref", "9f3c0a7be1", false],
])("the unread %s with %s is a question in a table, in JSON and in a calendar: %s", async (key, text, isAsked) => {
  const event = { title: "Audit", start: "2027-03-15T09:00", end: "2027-03-15T10:00", [key]: text }
  const lines = `SUMMARY:Audit\nDTSTART:20270315T090000\nDURATION:PT1H\nX-${key}:${text}`
  const calendar = saved("key.ics", `BEGIN:VCALENDAR\nBEGIN:VEVENT\n${lines}\nEND:VEVENT\nEND:VCALENDAR\n`)
  for (const file of [
    withColumn(key, text),
    saved("key.json", JSON.stringify([event])),
    ...(/^\w/.test(key) ? [calendar] : []),
  ]) {
    expect((await onPage(file)).open.length > 0, file).toBe(isAsked)
    expect(
      await byCommand(file).then(
        () => "read",
        (error) => error.key,
      ),
      file,
    ).toBe(isAsked ? "doubts" : "read")
  }
})

test("the chosen keys give the room, also through its id, and the people", async () => {
  const talk = {
    title: "Audit",
    start: "2027-03-15T09:00",
    duration: 60,
    stageId: 1,
    cast: ["Marta Quill", "Ines Dorran"],
  }
  const file = saved("keys.json", JSON.stringify({ talks: [talk], stages: [{ id: 1, name: "Oak" }] }))
  const answers = { "unread_key:room": "stage", "unread_key:scope": "cast" }
  expect((await onPage(file, { answers, people: talk.cast })).meetings).toEqual([
    "Audit|2027-03-15 09:00-10:00|Oak|Ines Dorran,Marta Quill",
  ])
})

test("a table without headings asks about a column that may hold its rooms", async () => {
  const table = sheetOf("2027年3月8日\n08:30-09:30|集中乘车|机关大院\n09:00-09:20|行前说明|东河堤顶")
  expect((await onPage(table)).open.map(({ key }) => key)).toEqual(["unheaded_room:1"])
  expect((await onPage(table, { answers: { "unheaded_room:1": "yes" } })).meetings[1]).toContain("|东河堤顶|")
})

test("ten new rooms are one question, whose answer creates them", async () => {
  const names = Array.from({ length: 10 }, (_, at) => `Studio ${at + 1}`)
  const events = names.map((room, id) => ({ id, title: "Audit", start: "2027-03-15T09:00", duration: 60, room }))
  for (const file of [withColumn("Room", ...names), saved("rooms.json", JSON.stringify(events))]) {
    const read = (answers = {}) => onPage(file, { isQuick: false, answers })
    expect((await read()).open.map(({ key }) => key)).toEqual(["rooms_new"])
    expect((await read({ rooms_new: "eachRoom" })).open).toHaveLength(10)
    const { open, meetings } = await read({ rooms_new: "newRooms" })
    expect([open, meetings.map((line) => line.split("|")[2])]).toEqual([[], names])
  }
})

test.each([
  {
    rows: [
      "Date|Start|End|Title|Room|Speaker",
      "15/03/2027|9:00 am|10:00 am|Soil maps|Oak|Marta Quill",
      "15/03/2027|9:30 am|11:00 am|River Data|Wren Room|Ines Dorran and Marta Quill",
      "16/03/2027|2:00 pm|3:00 pm|Hedges|Oak|Ines Dorran",
    ],
    words: ["Alpha", "Quux", "col_b", "Spalte", "Thing", "Blue Field", "Zed", "Lorem"],
    office: { rooms: ["Oak", "Wren Room"], people: ["Marta Quill", "Ines Dorran"] },
  },
  {
    rows: [
      "日期|时间|会议名称|地点|主持人",
      "2027年3月15日|9:00-10:00|河道治理|松涛|郝守仁",
      "2027年3月15日|9:30-11:00|预算座谈会|二号厅|丁香",
      "2027年3月16日|14:00-15:00|土壤普查|松涛|郝守仁、丁香",
    ],
    words: ["甲栏", "乙项", "何处", "要目", "其他", "信息", "字段丙", "所在"],
    office: { rooms: ["松涛", "二号厅"], people: ["郝守仁", "丁香"] },
  },
])("unknown words for $rows.0 give the same meetings or a question", async ({ rows, words, office }) => {
  const outcomes = new Set<string>()
  for (let seed = 1; seed <= 120; seed++) {
    const pick = randomOf(seed)
    const known = pick(2) === 0 ? office : {}
    const [headings, ...body] = rows.map((row) => row.split("|"))
    const left = [...words]
    const share = 1 + pick(4)
    const renamed = headings.map((heading) => (pick(4) < share ? left.splice(pick(left.length), 1)[0] : heading))
    if (left.length === words.length) continue
    const turn = pick(headings.length)
    const read = (head: string[]) =>
      onPage(
        sheetOf([head, ...body].map((row) => [...row.slice(turn), ...row.slice(0, turn)].join("|")).join("\n")),
        known,
      )
    const result = ({ meetings, writes }) => [meetings, writes.items.map(({ entry }) => entry.chairText)]
    const clean = await read(headings)
    const other = await read(renamed)
    expect([clean.open, clean.meetings.length]).toEqual([[], 3])
    if (other.open.length === 0) expect.soft(result(other), `seed ${seed}: ${renamed}`).toEqual(result(clean))
    outcomes.add(other.open.length > 0 ? "asked" : "same")
  }
  expect([...outcomes].sort()).toEqual(["asked", "same"])
})

test("a track whose values are room numbers is the room", async () => {
  const { writes } = await onPage(withColumn("Track", "RB105"))
  expect(writes.items[0].entry).toMatchObject({ roomId: "new:rb105", track: "" })
})
