import { expect, test } from "vitest"
import { type HandMessage, handWords } from "@/lib/core/notices/schema/by-hand"
import { wordsFor } from "@/lib/platform/messages"
import { linesOf, mattersOf } from "@/lib/workflows/by-hand/rules/lines"
import { groupText, personText, sayTo, unitTexts, withoutNumbers } from "@/lib/workflows/by-hand/rules/texts"

const t = wordsFor("zh-CN", "byHand")
let made = 0

/** A line is "text" or "about=text". */
function message(name: string, round: string, lines: string[], more = {}, words = {}): HandMessage {
  const own = lines.map((line) => ({
    text: line.split("=").at(-1),
    about: line.includes("=") ? line.split("=")[0] : undefined,
  }))
  return {
    ...{
      key: `${round}:${name}`,
      round,
      kind: "notice",
      subject: "plan",
      isWhole: false,
      participationId: name,
      personId: name,
      name,
    },
    ...{
      unit: "",
      groupName: "",
      rank: null,
      duty: "",
      category: "DEPUTY",
      urgent: false,
      due: null,
      calls: [],
      how: null,
    },
    createdAt: new Date(++made),
    words: handWords.parse({ topic: "二次会议", title: "安排有变", body: "变动如下：", lines: own, ...words }),
    ...more,
  }
}
const matters = (...all: HandMessage[]) => mattersOf(all, linesOf(all))

test.each([
  ["another matter stays", ["甲=8点乘车"], ["乙=9点乘车"], {}, ["8点乘车"]],
  ["the same matter is void", ["甲=8点乘车", "丙=住301"], ["甲=取消"], {}, ["住301"]],
  ["the same words are said once", ["住301"], ["住301"], {}, []],
  ["a whole notice replaces all", ["9点开会"], ["10点开会"], { isWhole: true }, []],
])("a newer message replaces the older line: %s", (_, older, newer, more, earlier) => {
  const lines = linesOf([message("张", "1", older), message("张", "2", newer, more)])
  expect(lines).toMatchObject([{ round: "2", keys: ["1:张", "2:张"], earlier }])
})

test("a reminder hides behind its notice, and another subject is a line of its own", () => {
  const all = [
    message("张", "1", []),
    message("张", "2", [], { kind: "reminder" }),
    message("张", "3", [], { subject: "cars" }),
  ]
  expect(linesOf(all).map(({ keys, round }) => [round, keys.length])).toEqual([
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

test("a group reads what is common once and changes by name, but no seat of a first notice and nothing private", () => {
  const text = (...all: HandMessage[]) => groupText(matters(...all)[0], t)?.text
  expect(text(message("张", "1", ["改在9点", "座=改坐3排"]), message("李", "1", ["改在9点"]))).toBe(
    "【二次会议】安排有变\n变动如下：\n改在9点\n张：改坐3排",
  )
  expect(text(message("张", "1", ["改在9点", "您的请假已批准"]), message("李", "1", ["改在9点"]))).not.toMatch(
    /张|请假/,
  )
  const first = { isFirst: true, body: "请参加。", answerBy: "3月8日 12:00" }
  expect(text(message("张", "1", ["3排"], {}, first), message("李", "1", ["4排"], {}, first))).toBe(
    "【二次会议】安排有变\n请参加。\n请于 3月8日 12:00 前在群内接龙回复能否参加。",
  )
  for (const kind of ["cars", "lodging", "decision", "veterans"])
    expect(text(message("张", "1", ["私事"], { kind }), message("李", "1", ["私事"], { kind }))).toBeUndefined()
})

test("the tick for a group leaves those whose changes its text has no room for, and those whose message failed", () => {
  const failed = message("王", "1", ["邮件原文"], {}, { topic: "" })
  const [matter] = matters(
    message("张", "1", ["改在9点", `座=${"长".repeat(1500)}`]),
    message("李", "1", ["改在9点"]),
    failed,
  )
  const shared = groupText(matter, t)
  expect(shared?.covers.map(({ name }) => name)).toEqual(["李"])
  expect(shared?.text).toContain("另行告知")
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

test("namesakes are named with their units, and the signature stands once, at the end", () => {
  const words = { body: "请参加。\n办公室", signature: ["办公室"], answerBy: "" }
  const [matter] = matters(
    message("甲", "1", ["座=3排"], { name: "王建军", unit: "水利局" }, words),
    message("乙", "1", [], { name: "王建军", unit: "青石镇" }, words),
  )
  expect(groupText(matter, t)?.text).toMatch(/请参加。\n王建军（水利局）：3排\n请在群内[^\n]*\n办公室$/)
})

test("a group gets no text that announces changes and has none", () => {
  const [matter] = matters(message("张", "1", ["您的房间已退"]), message("李", "1", ["张不再乘车"]))
  expect(groupText(matter, t)).toBeNull()
})

test("a change by name names all whom it concerns, also those who have more to hear", () => {
  const [matter] = matters(
    message("张", "1", ["会=增加座谈会", "您的房间已退"]),
    message("李", "1", ["会=增加座谈会"]),
    message("王", "1", ["座=改坐3排"]),
  )
  const shared = groupText(matter, t)
  expect(shared?.text).toContain("张、李：增加座谈会")
  expect(shared?.covers.map(({ name }) => name)).toEqual(["李", "王"])
})

test("the seat at a meeting that is called off is not told", () => {
  const lines = linesOf([message("张", "1", ["seat a=3排", "seat b=4排"]), message("张", "2", ["meeting a=取消"])])
  expect(lines[0].earlier).toEqual(["4排"])
})

test.each([
  [["用车已取消", "用车有变更"], [null, null], ""],
  [["用车已取消", "用车有变更"], ["direct", null], "用车有变更"],
  [["用车已取消", "用车已取消"], [null, null], "用车已取消"],
  [["用车已取消", "用车有变更"], ["direct", "direct"], ""],
])("a round whose people read %j, told %j, is headed %j", (titles, told, heading) => {
  const all = titles.map((title, at) => message(`人${at}`, "1", [], { how: told[at] }, { title }))
  expect(mattersOf(all, linesOf(all.filter(({ how }) => how === null)))[0].title).toBe(heading)
})

test("somebody's trips are said in the order of their times, whichever was written first", () => {
  const trips = (round: string, ...ends: number[]) =>
    message("牛", round, [], {}, { body: "", lines: ends.map((until) => ({ text: `${until}点`, until })) })
  const [line] = linesOf([trips("1", 14, 20), trips("2", 12), trips("3", 16)])
  expect(sayTo(line, t).split("\n")).toEqual(["此前尚未告知：12点", "此前尚未告知：14点", "16点", "此前尚未告知：20点"])
})

const DAYS = { text: "会期：3天", audience: "all" }

test("what is left of a first notice is no change, and gives a group no text", () => {
  const first = message("张", "1", [], {}, { body: "定于9点召开。", lines: [DAYS] })
  const leave = message("张", "2", ["您的请假已批准"])
  const [matter] = mattersOf([leave, message("李", "2", ["张不乘车"], { how: "page" })], linesOf([first, leave]))
  expect(groupText(matter, t)).toBeNull()
})

const outset = (hour: number) => ({ body: `定于${hour}点召开。`, lines: [DAYS.text, `首场：${hour - 1}点`] })

test.each([
  ["as it is now", DAYS, outset(9), outset(10), ["定于10点召开。", "会期：3天", "首场：9点", "3排"], 2],
  ["as it was, without later facts", DAYS, undefined, undefined, ["定于9点召开。", "会期：3天", "首场：8点", "3排"], 2],
  [
    "to a newcomer alone",
    { ...DAYS, audience: "own" },
    outset(9),
    outset(10),
    ["定于10点召开。", "会期：3天", "首场：9点", "3排"],
    0,
  ],
])("a first notice that was not told is said %s", (_, days, was, is, earlier, toGroup) => {
  const lines = [days, ...["首场：8点", "3排"].map((text) => ({ text, audience: "own" }))]
  const [line] = linesOf([
    message("张", "1", [], {}, { body: "定于9点召开。", lines, outset: was }),
    message("张", "2", ["会=改期"], {}, { outset: is }),
  ])
  expect(line.earlier).toEqual(earlier)
  expect(line.owed.filter(({ audience }) => audience === "all")).toHaveLength(toGroup)
})
