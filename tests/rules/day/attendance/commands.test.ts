import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import path from "node:path"
import { afterAll, describe, expect, it } from "vitest"
import { run as absences } from "@/lib/cli/absences"
import { run as count } from "@/lib/cli/count"
import { run as quorum } from "@/lib/cli/quorum"
import { commandOf } from "@/tests/support/command"

const folder = mkdtempSync(path.join(tmpdir(), "huiwu-day-"))
afterAll(() => rmSync(folder, { recursive: true }))
function fileWith(name: string, text: string): string {
  writeFileSync(path.join(folder, name), text)
  return path.join(folder, name)
}

it.each([
  ["--members 277 --present 184 --json", 1, '{"needed":185,"missing":1,"met":false,"majority":139}'],
  ["--members 190 --present 96 --rule presidium --json", 0, '{"needed":96,"missing":0,"met":true,"majority":96}'],
  ["--members 40 --present 20 --rule committee", 1, expect.stringContaining("还差 1 人")],
  ["--members 10 --present 11", 2, ""],
  ["--members 0 --present 0", 2, ""],
  ["--members 1.5 --present 1", 2, ""],
  ["--members 10", 2, ""],
])("quorum %s", async (line, code, out) => {
  expect(await commandOf(quorum)(...line.split(" "))).toMatchObject({ code, out })
})

describe("absences", () => {
  const HEAD = "考勤表\n单位,姓名,日期,会议,类别,到会,批准,事由\n"
  const of = (rows: string, rules = "nangong") =>
    commandOf(absences)("--register", fileWith("register.csv", HEAD + rows), "--rules", rules, "--json")
  const FIRST = "城关,王伟,2026年3月5日,第1次会议,常委会会议,缺席,,\n"

  it("names person, rule and evidence, and keeps namesakes apart", async () => {
    const done = await of(
      `${FIRST}${FIRST}城关,王　伟,2026/5/6,第2次会议,常委会会议,请假,否,出差\n东山,王伟,2026-05-06,第2次会议,常委会会议,请假,,`,
    )
    const evidence = [
      { date: "2026-03-05", meeting: "第1次会议", standing: "absent" },
      { date: "2026-05-06", meeting: "第2次会议", standing: "leave" },
    ]
    const notes = ["1 条缺席、迟到或早退未写明是否请假，按未经批准计。"]
    expect([done.code, JSON.parse(done.out)]).toEqual([
      1,
      [{ person: "王伟（城关）", rule: "nangong.in-a-row", action: "advise", evidence, notes }],
    ])
    expect(done.err).toContain("1 条请假未写明是否批准")
  })

  it.each([
    "城关,王伟,3月5日,会,大会,缺席,,",
    "城关,王伟,2026-02-30,会,大会,缺席,,",
    "城关,王伟,2026-04-01,会,大会,也许,,",
    "城关,王伟,2026-04-01,会,酒会,缺席,,",
    "城关,,2026-04-01,会,大会,缺席,,",
    FIRST.replace("缺席", "出席"),
  ])("refuses %s with its row", async (row) => {
    expect(await of(FIRST + row)).toMatchObject({ code: 2, out: "", err: expect.stringContaining("第 4 行") })
  })

  it("reads an office's own rules, but none with a misspelt field", async () => {
    const own = {
      id: "own",
      source: "守则",
      rules: [{ id: "once", categories: ["committee"], counts: "any", window: "year", times: 1, action: "explain" }],
    }
    expect(await of(FIRST)).toMatchObject({ code: 0, out: "[]" })
    expect((await of(FIRST, fileWith("own.json", JSON.stringify(own)))).code).toBe(1)
    expect((await of(FIRST, fileWith("own.json", JSON.stringify({ ...own, leaveDay: 3 })))).code).toBe(2)
  })
})

it.each([
  [1, 0, "张三当选为县长"],
  [3, 1, "比有效票多 2 票"],
  [-1, 2, ""],
])("count with %i against", async (against, code, text) => {
  const boxes = [
    {
      id: "1",
      returned: 9,
      posts: { 县长: { valid: 9, void: 0, candidates: { 张三: { for: 8, against, abstain: 0 } } } },
    },
  ]
  const file = fileWith(
    "count.json",
    JSON.stringify({
      members: 10,
      present: 9,
      issued: 9,
      posts: [{ id: "县长", seats: 1, candidates: ["张三"] }],
      boxes,
    }),
  )
  expect(await commandOf(count)(file)).toMatchObject({ code, out: expect.stringContaining(text) })
})
