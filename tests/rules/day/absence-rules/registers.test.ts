import { expect, it } from "vitest"
import { z } from "zod"
import { run as absences } from "@/lib/cli/absences"
import { commandOf } from "@/tests/support/command"

const printed = z.array(z.object({ person: z.string(), rule: z.string() }))
const judge = (file: string, rules: string, ...more: string[]) =>
  commandOf(absences)("--register", `tests/fixtures/registers/${file}.csv`, "--rules", rules, ...more)

it.each<[file: string, rules: string, proposed: string[], said: string]>([
  ["one-session", "law", [], "按一次会议计"],
  ["kind-by-name", "law", [], "大会主席团第一次会议"],
  ["leave-column", "nangong", [], "2 条请假未写明是否批准"],
  ["absentees-only", "nangong", [], "只有未出席"],
  ["split-person", "nangong", ["罗小雪 nangong.in-a-row"], "罗小雪（女）"],
  ["grid", "nangong", ["何立秋 nangong.in-a-row"], ""],
  ["words", "nangong", ["何立秋 nangong.in-a-row"], "1 条请假未写明是否批准"],
  ["short-name", "law", ["何立秋 law.twice"], "县十八届人大四次会议"],
  ["two-terms", "law", [], ""],
  ["legend", "nangong", ["韩冬梅 nangong.in-a-row"], "出席次数"],
  ["remarks", "nangong", ["韩冬梅 nangong.in-a-row"], "提到请假"],
  ["party-committee", "guizhou", [], "县委常委会第61次会议"],
  ["came-on-second-day", "law", [], "按一次会议计"],
  ["two-spellings", "guizhou", [], "按一次会议计"],
  ["tick-columns", "nangong", ["马春生 nangong.in-a-row"], ""],
  ["two-congresses", "law", [], ""],
  ["namesakes-by-sex", "nangong", [], "李宁（女）"],
  ["several-in-a-cell", "nangong", ["马春生 nangong.in-a-row"], ""],
])("%s under %s proposes %j", async (file, rules, proposed, said) => {
  const { code, out, err } = await judge(file, rules, "--json")
  expect(code, err).toBe(proposed.length > 0 ? 1 : 0)
  expect(printed.parse(JSON.parse(out)).map(({ person, rule }) => `${person} ${rule}`)).toEqual(proposed)
  expect(err).toContain(said)
})

it("prints on the proposal itself what was assumed and what was not used", async () => {
  const { out } = await judge("legend", "nangong")
  expect(out.split("\n").filter((line) => line.startsWith("  须核实"))).toEqual([
    "  须核实：2 处符号按考勤表自带的图例理解。",
    "  须核实：未写明类别，根据表格标题按常委会会议计：区人大常委会第9次、区人大常委会第10次。",
    "  须核实：日期未写年份，按表格标题的年份计。",
    "  须核实：考勤表中的以下栏目、工作表或备注未采用：“出席次数”。",
  ])
})
