import { expect, it } from "vitest"
import { totalPoints } from "@/lib/deputies/deputy-record/rules/figures"
import { publicBlocks, sheetBlocks, tableBlocks } from "@/lib/deputies/deputy-record/rules/papers"
import type { Figure, RecordLine } from "@/lib/deputies/deputy-record/schema/record"
import { wordsFor } from "@/lib/platform/messages"

const t = wordsFor("zh-CN", "deputyRecord")
const line = (figure: Figure, more: Partial<RecordLine> = {}): RecordLine => ({
  key: figure,
  personId: "a",
  figure,
  day: "2027-03-01",
  title: "事项",
  note: "",
  isPublic: true,
  ...more,
})
const times = (count: number, figure: Figure) => Array.from({ length: count }, () => line(figure))

it.each([
  ["each line gives its points", times(3, "training"), { training: { each: 0.1 } }, 0.3],
  ["up to the cap", times(5, "training"), { training: { each: 4, most: 12 } }, 12],
  [
    "which limits a deduction too",
    [...times(4, "absent"), line("meeting")],
    { absent: { each: -3, most: 10 }, meeting: { each: 2 } },
    -8,
  ],
  ["a line that is struck out gives none", [line("training", { struckFor: "未参加" })], { training: { each: 4 } }, 0],
])("points: %s", (_, lines, table, points) => {
  expect(totalPoints(lines, table)).toBe(points)
})

const mandate = { unit: "县医院", post: "护士长", fromDay: "", untilDay: null }
const records = {
  year: 2027,
  deputies: [
    { ...mandate, personId: "a", name: "王伟", delegation: "城关镇" },
    { ...mandate, personId: "b", name: "张三", delegation: "南坪镇", untilDay: "2027-06-30" },
  ],
  lines: new Map([
    [
      "a",
      [
        line("training", { title: "预算培训", note: "带病参加" }),
        line("voters", { title: "看望刘大娘", isPublic: false }),
        line("inspection", { title: "视察水厂", struckFor: "未参加" }),
      ],
    ],
  ]),
  points: { training: { each: 77 } },
}
const PRIVATE = ["县医院", "带病参加", "看望刘大娘", "77"]

it("the yearly sheet has everything that is not struck out, and a page for each deputy", () => {
  const blocks = sheetBlocks(records, "县人大", t)
  for (const text of [...PRIVATE, "预算培训", "至2027-06-30止"]) expect(JSON.stringify(blocks)).toContain(text)
  expect(JSON.stringify(blocks)).not.toContain("视察水厂")
  expect(blocks.filter(({ kind }) => kind === "page")).toHaveLength(1)
})

it("the version to publish has the figures of the table, and nothing private", () => {
  const published = publicBlocks(records, t, "zh-CN")
  for (const text of [...PRIVATE, "视察水厂", "未参加"]) expect(JSON.stringify(published)).not.toContain(text)
  expect(JSON.stringify(published)).toContain("学习培训：预算培训")
  const rowOf = (blocks) => blocks.find(({ title }) => title === "城关镇").rows[0]
  expect(rowOf(published)).toEqual(["王伟", 0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 0, 0, 0, 0])
  expect(rowOf(tableBlocks(records, t))).toEqual([...rowOf(published), 77])
})
