import { expect, test } from "vitest"
import { planOf, tablesOf } from "./sample"

const SHOWN = ["sex", "groupName", "duty", "unit", "post", "phone"] as const

/** The answers are model-labelled, and were written before the reader saw the texts. */
test.each<[string, string, string[]]>([
  [
    "a chain with emoji and answers",
    "#接龙\n明天视察，参加的请接龙\n\n1. 王建国👌\n2. 李秀英 参加\n3. 赵敏（城关）\n4. ",
    ["王建国", "李秀英", "赵敏"],
  ],
  [
    "a sentence of the minutes",
    "出席：王建国、李秀英、赵　敏等3人。\n列席：孙立",
    ["王建国", "李秀英", "赵敏", "孙立 OBSERVER"],
  ],
  [
    "posts before the names",
    "主任 王建国\n副主任 李秀英 赵敏\n委员 孙立 周平安",
    ["王建国 主任", "李秀英 副主任", "赵敏 副主任", "孙立 委员", "周平安 委员"],
  ],
  [
    "a post and a name in one word",
    "县长王建国、副县长李秀英、财政局局长赵敏",
    ["王建国 县长", "李秀英 副县长", "赵敏 财政局局长"],
  ],
  [
    "names that end like posts and units",
    "王家长\n李建会\n张成员\n刘文科\n陈学长\n赵敏",
    ["王家长", "李建会", "张成员", "刘文科", "陈学长", "赵敏"],
  ],
  [
    "a remark broken over lines",
    "王建国　李秀英（女，\n回族）　赵　敏（女）",
    ["王建国", "李秀英 FEMALE", "赵敏 FEMALE"],
  ],
  ["several numbers in one line", "1.王建国 2.李秀英 3.赵敏", ["王建国", "李秀英", "赵敏"]],
  [
    "labels for each detail",
    "姓名：王建国 单位：财政局 电话：138 0000 1111\n姓名：李秀英 单位：教育局 电话：139-0000-2222",
    ["王建国 财政局 13800001111", "李秀英 教育局 13900002222"],
  ],
  [
    "a detail in each line",
    "姓名：王建国\n单位：财政局\n电话：13800001111\n\n姓名：李秀英\n单位：教育局\n电话：13900002222",
    ["王建国 财政局 13800001111", "李秀英 教育局 13900002222"],
  ],
  ["mentions of a chat", "@王建国\u2005@李秀英\u2005@赵敏", ["王建国", "李秀英", "赵敏"]],
  ["those on leave below their label", "参加：王建国、李秀英\n请假：赵敏", ["王建国", "李秀英", "赵敏 away"]],
  [
    "towns that begin like names",
    "1. 王建国 金山\n2. 李秀英 高桥\n3. 赵敏 城关",
    ["王建国 金山", "李秀英 高桥", "赵敏 城关"],
  ],
  [
    "a head and deputies in one line",
    "第一代表团\n团长：王建国　副团长：李秀英　赵　敏\n成员：孙　立　周平安",
    [
      "王建国 第一代表团 团长",
      "李秀英 第一代表团 副团长",
      "赵敏 第一代表团 副团长",
      "孙立 第一代表团",
      "周平安 第一代表团",
    ],
  ],
  ["a table of Markdown", "| 姓名 | 单位 |\n|---|---|\n| 王建国 | 财政局 |", ["王建国 财政局"]],
  [
    "the unit before the name, without headings",
    "财政局\t王建国\t局长\n教育局\t李秀英\t科员",
    ["王建国 财政局 局长", "李秀英 教育局 科员"],
  ],
  ["names joined by 和", "王建国、李秀英和赵敏", ["王建国", "李秀英", "赵敏"]],
  [
    "a page with its title in a table of its own",
    "<html><table><tr><td>列席人员名单</td></tr></table><table><tr><td>姓名<td>单位<tr><td>孙立<td>财政局</table>",
    ["孙立 财政局 OBSERVER"],
  ],
  ["three characters widened", "王 建 国\n李 秀 英\n赵　　敏", ["王建国", "李秀英", "赵敏"]],
])("%s", async (_, text, expected) => {
  const { create, rows } = planOf(await tablesOf("粘贴的内容.txt", Buffer.from(text)))
  const people = create.map(({ values }) =>
    [
      values.name,
      ...SHOWN.map((field) => values[field]),
      values.category === "DEPUTY" ? "" : values.category,
      rows.some(
        ({ cells, problems = [] }) => cells[0] === values.name && problems.some(({ code }) => code === "marked_away"),
      )
        ? "away"
        : "",
    ]
      .filter(Boolean)
      .join(" "),
  )
  expect(people).toEqual(expected)
  expect(rows.filter(({ status }) => status === "error")).toEqual([])
})
