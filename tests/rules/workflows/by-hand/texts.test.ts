import { expect, test } from "vitest"
import type { HandMessage } from "@/lib/core/notices/schema/by-hand"
import { wordsFor } from "@/lib/platform/messages"
import { linesOf, mattersOf } from "@/lib/workflows/by-hand/rules/lines"
import { groupText, personText, unitTexts, withoutNumbers } from "@/lib/workflows/by-hand/rules/texts"
import { BED, BUS, derivedMatter, MOVE, message, type Reader, SEAT } from "./waiting"

const t = wordsFor("zh-CN", "byHand")
const matters = (...all: HandMessage[]) => mattersOf(all, linesOf(all, new Map()))

test.each([
  ["another matter stays", ["甲=8点乘车"], ["乙=9点乘车"], {}, ["8点乘车"]],
  ["the same matter is void", ["甲=8点乘车", "丙=住301"], ["甲=取消"], {}, ["住301"]],
  ["the same words are said once", ["住301"], ["住301"], {}, []],
  ["a whole notice replaces all", ["9点开会"], ["10点开会"], { isWhole: true }, []],
])("a newer message replaces the older line: %s", (_, older, newer, more, earlier) => {
  const lines = linesOf([message("张", "1", older), message("张", "2", newer, more)], new Map())
  expect(lines).toMatchObject([{ round: "2", messages: [{ key: "1:张" }, { key: "2:张" }], earlier }])
})

test("a reminder hides behind its notice, and another subject is a line of its own", () => {
  const all = [
    message("张", "1", []),
    message("张", "2", [], { kind: "reminder" }),
    message("张", "3", [], { subject: "cars" }),
  ]
  expect(linesOf(all, new Map()).map(({ messages, round }) => [round, messages.length])).toEqual([
    ["1", 2],
    ["3", 1],
  ])
})

test("the urgent come first, then what begins soonest; leaders are called first, and who did not answer last", () => {
  const missed = [{ at: 1, by: "苏", result: "noAnswer" }]
  const found = matters(
    message("甲", "none", []),
    message("乙", "later", [], { due: new Date(9e9) }),
    message("未接", "soon", [], { due: new Date(5e9), rank: 1, calls: missed }),
    message("代表", "soon", [], { due: new Date(5e9) }),
    message("主任", "soon", [], { due: new Date(5e9), rank: 2 }),
    message("丙", "urgent", [], { urgent: true }),
  )
  expect(found.map(({ round }) => round)).toEqual(["urgent", "soon", "later", "none"])
  expect(found[1].open.map(({ name }) => name)).toEqual(["主任", "代表", "未接"])
})

const FIRST = {
  title: "会议通知",
  body: "请参加。",
  forGroup: "请参加。",
  isFirst: true,
  wantsAnswer: true,
  details: () => ({ lines: ["3排"] }),
}

test.each<[string, Reader, Reader, string[] | undefined, string[] | undefined]>([
  [
    "meetings before buses, of all rounds",
    { lines: [BUS, MOVE] },
    { lines: [MOVE] },
    ["一、由8点改为9点。", "二、8:30发车。"],
    ["张", "李"],
  ],
  ["no bed or single seat", { lines: [MOVE, BED] }, { lines: [MOVE, SEAT] }, ["由8点改为9点。"], []],
  [
    "no former time if they heard different ones",
    { lines: [MOVE] },
    { lines: [{ ...MOVE, forGroup: "由7点改为9点。" }] },
    ["定于9点。"],
    ["张", "李"],
  ],
  [
    "a first notice without its seats",
    { lines: [], opening: FIRST },
    { lines: [], opening: FIRST },
    ["请参加。"],
    ["张", "李"],
  ],
  [
    "nothing of a newcomer",
    { lines: [], opening: { ...FIRST, forGroup: undefined } },
    { lines: [MOVE] },
    ["由8点改为9点。"],
    ["李"],
  ],
  ["no text that would only split one person's news", { lines: [MOVE, BED] }, { lines: [SEAT] }, undefined, undefined],
  ["no text if all is personal", { lines: [BED] }, { lines: [SEAT] }, undefined, undefined],
])("a group reads %s", (_, first, second, sentences, covered) => {
  const shared = groupText(derivedMatter({ 张: first, 李: second }), t)
  expect(shared?.text.split("\n").slice(1, -1)).toEqual(sentences)
  expect(shared?.covers.map(({ name }) => name)).toEqual(covered)
})

test.each([
  [5, SEAT, 0],
  [6, SEAT, 6],
  [6, BED, 0],
  [6, { ...SEAT, text: "长".repeat(1500) }, 0],
])("only many short changes of schedules are said by name (case %#)", (count, own, covered) => {
  const readers = Array.from({ length: count }, (_, at) => [`人${at}`, { lines: [MOVE, own] }])
  const { text, covers } = groupText(derivedMatter(Object.fromEntries(readers)), t)
  expect([text.includes(`：${own.text}`), covers.length]).toEqual([covered > 0, covered])
})

test.each(["cars", "decision", "veterans"])("a stored message about %s is never for a group", (kind) => {
  const [matter] = matters(message("张", "1", ["私事"], { kind }), message("李", "1", ["私事"], { kind }))
  expect(groupText(matter, t)).toBeNull()
})

test("a written notice asks for answers, and its signature stands once, at the end", () => {
  const words = { body: "请参加。\n办公室", signature: ["办公室"], answerBy: "3月8日 12:00" }
  const [matter] = matters(message("张", "1", [], {}, words), message("李", "1", [], {}, words))
  expect(groupText(matter, t)?.text).toBe(
    "【二次会议】安排有变\n请参加。\n请于 3月8日 12:00 前在群内接龙回复能否参加。\n办公室",
  )
})

test("namesakes are named with their units", () => {
  const all = ["水利局", "青石镇"].map((unit) => message(unit, "1", [], { name: "王建军", unit, kind: "reminder" }))
  expect(groupText(matters(...all)[0], t)?.text).toContain("王建军（水利局）、王建军（青石镇）")
})

test("a unit's contact gets all its people with their own lines, and a person their link", () => {
  const unit = { unit: "教育局" }
  const [matter] = matters(
    message("张", "1", ["3排"], unit),
    message("李", "1", ["4排"], unit),
    message("王", "1", ["5排"]),
  )
  expect(unitTexts(matter, t).map(({ text }) => text)).toEqual([
    "教育局：\n【二次会议】安排有变\n变动如下：\n请转告以下 2 人：张、李。\n张：3排\n李：4排",
  ])
  expect(personText(matter.open[2], "http://h/s/x", t)).toMatch(/^王：.*5排\n.*http:..h.s.x$/s)
})

test("only the given numbers leave a text", () => {
  expect(withoutNumbers("联系人：周 138-0000-0001\n总机 0571-8201234", ["13800000001"])).toBe(
    "联系人：周\n总机 0571-8201234",
  )
})

test.each([
  [["用车已取消", "用车有变更"], [null, null], ""],
  [["用车已取消", "用车有变更"], ["direct", null], "用车有变更"],
  [["用车已取消", "用车已取消"], [null, null], "用车已取消"],
  [["用车已取消", "用车有变更"], ["direct", "direct"], ""],
])("a round whose people read %j, told %j, is headed %j", (titles, told, heading) => {
  const all = titles.map((title, at) => message(`人${at}`, "1", [], { how: told[at] }, { title }))
  expect(
    mattersOf(
      all,
      linesOf(
        all.filter(({ how }) => how === null),
        new Map(),
      ),
    )[0].title,
  ).toBe(heading)
})

test("buses stand in the item of their meeting, or alone if it has none", () => {
  const bus = { ...BUS, sequel: { factId: MOVE.factId, text: "班车顺延。" } }
  const textOf = (...lines: Reader["lines"]) => groupText(derivedMatter({ 张: { lines }, 李: { lines } }), t).text
  expect(textOf(bus, MOVE).split("\n").slice(1, -1)).toEqual(["由8点改为9点。班车顺延。"])
  expect(textOf(bus)).toContain(BUS.forGroup)
})
