import { describe, expect, it } from "vitest"
import type { Cell, Table } from "@/lib/kernel/sheets/sheet"
import { sessionIn } from "@/lib/seating/rules/rotation/import/list"
import { readHistory } from "@/tests/support/imports/lists/seat-history"
import { person } from "../sample"

const member = (id: string, name: string, group: string, unit = "") =>
  person(id, {
    personId: `person-${id}`,
    name,
    groupId: group,
    groupName: `${group}镇代表团`,
    groupShortName: group,
    unit,
  })
const participants = [
  member("a", "王伟", "城关", "县医院"),
  member("b", "王伟", "东山", "一中"),
  member("c", "王伟", "东山", "县医院"),
  member("d", "丁一", "城关"),
  member("e", "阿依古丽·买买提", "东山"),
]

const HEADER = ["姓名", "代表团", "单位", "第几次会议", "第几排", "共几排", "离中心"]
const table = (...rows: Cell[][]): Table => ({ sheet: "座次", rows: [HEADER, ...rows] })
// Each column is chosen, so that a wrong cell in so short a list does not put its column in question.
const COLUMNS = { "column:第几排": "row", "column:离中心": "fromCentre" }
const planOf = (tables: readonly Table[], { history = [], answers = {} } = {}) => {
  const read = readHistory(tables, { participants, history, answers: { ...COLUMNS, ...answers } })
  return { ...read, write: read.writes }
}
const codes = (plan: ReturnType<typeof planOf>) =>
  plan.rows.map(({ problems = [] }) => problems.map(({ code }) => code).join(" "))

describe("which session a text names", () => {
  it.each([
    ["2", 2],
    ["２", 2],
    ["第二次会议", 2],
    ["第十九届第3次会议", 3],
    ["第十二次全体会议", 12],
    ["三", 3],
    ["十", 10],
    ["大会", null],
    ["", null],
  ])("%s: %s", (text, session) => {
    expect(sessionIn(text)).toBe(session)
  })
})

describe("whom a row means", () => {
  it.each<[string, Cell[], string]>([
    ["one bearer of the name is enough", ["丁一", "", "", 1, 4, 12, ""], "person-d"],
    ["the delegation tells the same names apart", ["王伟", "城关镇代表团", "", 1, 4, 12, ""], "person-a"],
    ["in its short form", ["王伟", "城关", "", 1, 4, 12, ""], "person-a"],
    ["in brackets behind the name", ["王伟（城关）", "", "", 1, 4, 12, ""], "person-a"],
    ["then the unit", ["王伟", "东山", "一中", 1, 4, 12, ""], "person-b"],
    ["dots and spaces do not count", ["阿依古丽 • 买买提", "", "", 1, 4, 12, ""], "person-e"],
  ])("%s", (_, row, personId) => {
    expect(planOf([table(row)]).write.map((seat) => seat.personId)).toEqual([personId])
  })

  it.each<[string, Cell[], string, number]>([
    ["three of the name and nothing to tell them apart", ["王伟", "", "", 1, 4, 12, ""], "namesake", 3],
    ["two in the delegation", ["王伟", "东山", "", 1, 4, 12, ""], "namesake", 3],
    ["one bearer, but of another delegation", ["丁一", "北塘", "", 1, 4, 12, ""], "namesake", 1],
    ["nobody of that name", ["陈守仁", "", "", 1, 4, 12, ""], "not_on_list", 0],
  ])("is asked, not guessed: %s", (_, row, code, candidates) => {
    const plan = planOf([table(row)])
    expect(plan.write).toEqual([])
    expect(plan.open[0]?.code ?? plan.problems[0]).toBe(code)
    expect(plan.open[0]?.options.filter(({ id }) => id !== "otherPerson").length ?? 0).toBe(candidates)
  })

  it("is taken from the answer, only of those who bear the name", () => {
    const tables = [table(["王伟", "", "", 1, 4, 12, ""])]
    const answered = (answer: string) => planOf(tables, { answers: { [planOf(tables).open[0].key]: answer } })
    expect(answered("person-c").write[0]?.personId).toBe("person-c")
    expect(answered("person-d").open).toHaveLength(1)
    expect(codes(answered("otherPerson"))).toEqual(["not_on_list"])
  })
})

describe("what is read", () => {
  it("takes the session from the sheet, and the furthest row where a list does not say how many there were", () => {
    const sheet: Table = {
      sheet: "第一次会议",
      rows: [
        ["姓名", "第几排"],
        ["丁一", 4],
        ["王伟（城关）", "第11排"],
      ],
    }
    expect(planOf([sheet]).write).toEqual([
      {
        personId: "person-d",
        session: 1,
        row: 4,
        rows: 11,
        groupName: "城关镇代表团",
        fromCentre: -1,
        keptColumns: [],
      },
      {
        personId: "person-a",
        session: 1,
        row: 11,
        rows: 11,
        groupName: "城关镇代表团",
        fromCentre: -1,
        keptColumns: [],
      },
    ])
  })

  it.each<[string, Cell[], string]>([
    ["no row", ["丁一", "", "", 1, "", 12, ""], "cell_needed"],
    ["a row in words", ["丁一", "", "", 1, "前排", 12, ""], "number_unreadable"],
    ["row nought", ["丁一", "", "", 1, 0, 12, ""], "number_outside"],
    ["fewer rows than the row", ["丁一", "", "", 1, 5, 4, ""], "rows_too_few"],
    ["this session", ["丁一", "", "", 3, 5, 12, ""], "session_not_before"],
    ["a distance in words", ["丁一", "", "", 1, 5, 12, "远"], "number_unreadable"],
    ["no name", ["", "城关", "", 1, 5, 12, ""], "cell_needed"],
  ])("leaves out a row with %s and says which cell is wrong", (_, row, code) => {
    const plan = planOf([table(row, ["丁一", "", "", 2, 5, 12, 3.5])])
    expect(codes(plan)).toEqual([code, ""])
    expect([plan.preview.counts.error, plan.write.length]).toEqual([1, 1])
  })

  it("does not take the same person twice for one session", () => {
    const plan = planOf([table(["丁一", "", "", 1, 5, 12, ""], ["丁一", "", "", 1, 6, 12, ""])])
    expect(codes(plan)).toEqual(["", "seat_twice"])
  })

  it("changes nothing the second time, and says what it would change", () => {
    const tables = [table(["丁一", "城关", "", 1, 5, 12, 3.5])]
    const first = planOf(tables)
    const again = planOf(tables, { history: [...first.write] })
    expect([again.preview.counts.unchanged, again.write]).toEqual([1, []])
    const moved = planOf([table(["丁一", "城关", "", 1, 7, 12, 3.5])], { history: [...first.write] })
    expect(moved.rows[0]).toMatchObject({ status: "update", changes: [{ from: "5", to: "7" }] })
    expect(moved.write).toMatchObject([{ row: 7 }])
  })
})

it("a seat gives its row, and is kept whole", () => {
  const sheet = {
    sheet: "第二次会议",
    rows: [
      ["姓名", "座位"],
      ["赵德厚", "第十排2号"],
      ["钱秀英", "3排15座"],
    ],
  }
  expect(readHistory([sheet]).records).toMatchObject([
    { row: 10, 座位: "第十排2号" },
    { row: 3, 座位: "3排15座" },
  ])
})
