import { readFileSync } from "node:fs"
import fc from "fast-check"
import { describe, expect, test } from "vitest"
import { searchableUnit } from "@/lib/core/people/queries/search-keys"
import { itemOfVote } from "@/lib/day/votes/rules/agenda-item"
import { compared } from "@/lib/follow-up/minutes/rules/compare"
import { changesBetween, charactersLost, editBetween, withChanges } from "@/lib/follow-up/minutes/rules/merge"
import { reportHeardIn, reportingOrgan } from "@/lib/follow-up/minutes/rules/opinion"
import { resultAsSigned } from "@/lib/follow-up/minutes/rules/paper"
import { readDecision } from "@/lib/follow-up/minutes/rules/read-decision"
import { sentenceAround } from "@/lib/follow-up/minutes/rules/sentence"
import { speakersIn } from "@/lib/follow-up/minutes/rules/speakers"
import { isSameSeries, listsOf } from "@/lib/follow-up/minutes/rules/start"
import type { Block } from "@/lib/follow-up/minutes/schema/text"
import { minutesFormat } from "@/lib/session/letters/schema/paper"

/** "a:text" is the paragraph a. */
const text = (...lines: string[]): Block[] =>
  lines.map((line) => ({ id: line.slice(0, 1), kind: "text", text: line.slice(2) }))
const merged = (base: Block[], theirs: Block[], ours: Block[]): string[] =>
  withChanges(theirs, changesBetween(base, ours)).map((block) =>
    block.kind === "clash" ? `!${block.text}` : block.text,
  )

const anyText = fc.uniqueArray(
  fc.record({
    id: fc.constantFrom(..."abcdef"),
    kind: fc.constantFrom("text", "decision"),
    text: fc.stringOf(fc.constantFrom(..."甲乙，。𠮷𠮸"), { minLength: 1 }),
  }),
  { selector: ({ id }) => id },
)

describe("two writers", () => {
  test.each([
    ["add paragraphs to an empty item", [], ["a:甲"], ["b:乙"], ["甲", "乙"]],
    ["edit different paragraphs", ["a:一", "b:二"], ["a:一甲", "b:二"], ["a:一", "b:二乙"], ["一甲", "二乙"]],
    ["edit both ends of one paragraph", ["a:同意报告"], ["a:原则同意报告"], ["a:同意报告。"], ["原则同意报告。"]],
    ["write on at the same place", ["a:一"], ["a:一甲"], ["a:一乙"], ["一甲乙"]],
    ["rewrite the same words", ["a:三月完成"], ["a:四月完成"], ["a:五月完成"], ["四月完成", "!五月完成"]],
    ["delete what the other edits", ["a:一"], ["a:一甲"], [], ["一甲"]],
    ["edit what the other deletes", ["a:一", "b:二"], ["b:二"], ["a:一乙", "b:二"], ["一乙", "二"]],
    ["are one writer, whose typing arrives twice", [], ["a:会议"], ["a:会议认为"], ["会议认为"]],
  ])("%s", (_, base, theirs, ours, expected) => {
    expect(merged(text(...base), text(...theirs), text(...ours))).toEqual(expected)
  })

  test("a writer who has not seen a clash writes on in their own wording", () => {
    const [base, theirs, ours] = [text("a:三月完成"), text("a:四月完成"), text("a:五月办结")]
    const stored = withChanges(theirs, changesBetween(base, ours))
    expect(merged(ours, stored, text("a:六月办结"))).toEqual(["四月完成", "!六月办结"])
  })

  test("the changes between any two texts turn the one into the other, and a comparison holds both", () => {
    fc.assert(
      fc.property(anyText, anyText, (was, is) => {
        expect(withChanges(was, changesBetween(was, is))).toEqual(is)
        const without = (how: string) =>
          compared(was, is)
            .map(({ pieces }) => pieces.flatMap((piece) => (piece.how === how ? [] : piece.text)).join(""))
            .filter(Boolean)
        expect([without("added"), without("removed")]).toEqual(
          [was, is].map((blocks) => blocks.map((block) => block.text)),
        )
      }),
      { seed: 1, numRuns: 300 },
    )
  })

  test("whatever both insert, wherever, is in the merged text", () => {
    const marked = (blocks: Block[], mark: string, nth: number, at: number): Block[] =>
      blocks.map((block, index) =>
        index === nth % blocks.length ? { ...block, text: [...block.text].toSpliced(at, 1, mark).join("") } : block,
      )
    const place = fc.nat(6)
    fc.assert(
      fc.property(
        anyText.filter(({ length }) => length > 0),
        place,
        place,
        place,
        place,
        (base, a, b, c, d) => {
          const all = merged(base, marked(base, "X", a, b), marked(base, "Y", c, d)).join("")
          expect([all.includes("X"), all.includes("Y"), /\p{Cs}/u.test(all)]).toEqual([true, true, false])
        },
      ),
      { seed: 2, numRuns: 300 },
    )
  })

  test("a rare character is replaced whole, and only removed characters count as lost", () => {
    expect(editBetween("王𠮷", "王𠮸")).toEqual({ from: 1, to: 3, text: "𠮸" })
    expect(charactersLost(text("a:一二三", "b:四五"), text("a:一二三六", "c:七"))).toBe(2)
  })
})

test.each([
  ["会议同意。请财政局办理。散会", 7, "请财政局办理。"],
  ["会议同意。请财政局办理。", 12, "请财政局办理。"],
  ["会议同意。请财政局办理", 11, "请财政局办理"],
  ["预算3.5亿元。他说：“好。”其他", 2, "预算3.5亿元。"],
  ["他说：“好。”其他", 0, "他说：“好。”"],
])("the sentence of %s at %i", (paragraph, cursor, sentence) => {
  const { from, to } = sentenceAround(paragraph, cursor)
  expect(paragraph.slice(from, to)).toBe(sentence)
})

test.each([
  ["张三：赞成。", ["张三"], []],
  ["张 三代表说，要修路。", ["张三"], []],
  ["张三、李四等代表建议：修路。", ["张三", "李四"], []],
  ["王伟(东山)：赞成。", ["王伟（东山）"], []],
  ["王伟：赞成。", ["王伟（城关）"], []],
  ["李萌：赞成。", [], ["李萌"]],
  ["赵六代表说：赞成。", [], ["赵六"]],
  ["会议认为，张三的意见很好。", [], []],
  ["部分代表建议，修路。", [], []],
])("who speaks in %s", (paragraph, speakers, unknown) => {
  const people = ["张三", "李四", "王伟（城关）", "王伟（东山）", "李萌（男）", "李萌（女）"].map((name) => ({
    id: name,
    name,
    isNear: name.includes("城关"),
  }))
  const found = speakersIn([paragraph], people)
  expect([found.speakers.map(({ id }) => id), found.unknown]).toEqual([speakers, unknown])
})

test.each([
  ["关于乡村振兴情况报告的审议意见", false, 1],
  ["关于预算情况的报告", false, -1],
  ["任命王伟为县乡村振兴局局长", false, 2],
  ["关于接受李萌辞去副县长职务的决定", false, 2],
  ["市人大代表", true, 3],
])("the vote on %s stands under the item of its subject, or under none", (title, isElection, place) => {
  const items = ["听取和审议关于养老服务情况的报告", "听取和审议关于乡村振兴情况的报告", "人事任免", "补选事项"].map(
    (title) => ({ title }),
  )
  expect(itemOfVote({ title, isElection }, items)).toBe(items[place])
})

test.each([
  ["关于政府工作报告的决议", ["听取政府工作报告", "表决各项决议"], 1],
  ["关于政府工作报告的决议", ["听取政府工作报告", "表决关于政府工作报告的决议（草案）", "表决各项决议"], 1],
  ["大会选举办法", ["通过总监票人名单等事项", "通过《大会选举办法（草案）》"], 1],
  ["代表资格审查报告", ["听取政府工作报告", "通过议程等事项"], 1],
])("the vote on %s belongs to the same item of %j in script and minutes", (title, titles, place) => {
  const items = titles.map((title) => ({ title }))
  expect(itemOfVote({ title }, items)).toBe(items[place])
})

test.each([
  ["请县交通局于3月底前修通南坪公路。", ["县交通局"], ["2027-03-31"]],
  ["交通局要在10个工作日内向县财政局报送方案。", ["县交通局"], ["2027-01-27"]],
  ["由县财政局配合，住建局牵头，两周内拿出意见。", ["县住房和城乡建设局"], ["2027-01-27"]],
  ["请县财政局会同县交通局，2027年2月20日前落实2026年度资金。", ["县财政局"], ["2027-02-20"]],
  ["请县财政局、县交通局3月1日前报方案，6月30日前完工。", ["县财政局", "县交通局"], ["2027-03-01", "2027-06-30"]],
  ["请市交通局尽快支持。", [], []],
  ["会议同意2026年12月5日的请示。", [], []],
])("unit and deadline of %s", (sentence, units, dues) => {
  const known = [
    searchableUnit("县交通局"),
    searchableUnit("县财政局"),
    searchableUnit("县住房和城乡建设局", ["住建局"]),
  ]
  const read = readDecision(sentence, { units: known, saidOn: "2027-01-13", ownDays: {} })
  expect([read.units, read.dues.map(({ due }) => due)]).toEqual([units, dues])
})

test.each([
  ["听取和审议县人民政府关于支持法院工作情况的报告", "", "云溪县人民政府"],
  ["审议县法院关于执行工作的报告（书面）", "", "云溪县人民法院"],
  ["听取关于养老服务情况的报告", "县民政局局长张三", "云溪县人民政府"],
  ["听取和审议关于政府债务情况的调研报告", "张三", ""],
  ["审议人事任免事项", "县长", null],
])("who reported under %s", (title, speaker, organ) => {
  const report = reportHeardIn(title)
  expect(report && reportingOrgan(report, speaker, "云溪县")).toBe(organ)
})

test("an election keeps the words under which it was signed, as long as its tallies are the same", () => {
  const text = "预选（第2轮）：张三得30票，当选。"
  const stored = JSON.parse(readFileSync("tests/fixtures/frozen/minutes-1.json", "utf8"))
  const signed = minutesFormat.open({ ...stored, body: [{ level: 0, text }] })
  const now = ["县长正式选举：张三得30票，当选。", "院长正式选举：李四得30票，当选。"]
  expect(now.map((result) => resultAsSigned(result, signed))).toEqual([text, now[1]])
})

test("guests who came are observers, and a long list is a figure", () => {
  const deputies = Array.from(
    { length: 101 },
    (_, at) => ({ name: `代表${at}`, category: "DEPUTY", was: "there" }) as const,
  )
  const others = [
    { name: "甲", category: "DEPUTY", was: "excused" },
    { name: "乙", category: "OBSERVER", was: "there" },
    { name: "丙", category: "OBSERVER", was: "missing" },
  ] as const
  expect(listsOf([...deputies, ...others])).toEqual({
    present: "101人（名单另存）",
    leave: "甲",
    absent: "",
    observers: "乙",
  })
})

test.each([
  ["第3次主任会议", "a", "专题会", "a", true],
  ["第3次主任会议", "a", "第4次主任会议", "b", false],
  ["2026年第十二次党组会", null, "2027年第一次党组会", null, true],
  ["第3次党组会", null, "第4次办公会", null, false],
])("%s of %s and %s of %s are a series: %s", (title, bodyId, other, otherBody, expected) => {
  expect(isSameSeries({ title, bodyId, isSmall: true }, { title: other, bodyId: otherBody, isSmall: true })).toBe(
    expected,
  )
})

test.each([
  ["赞成16票", "赞成17票", "赞成[16][17]票"],
  ["反对10票", "反对20票", "反对[10][20]票"],
  ["共1人", "共11人", "共[1][11]人"],
  ["增长3.5%", "增长3.6%", "增长[3.5][3.6]%"],
  ["增长3.5%", "增长4.5%", "增长[3.5][4.5]%"],
  ["赞成16票、反对1票、弃权1票", "赞成17票、反对0票、弃权1票", "赞成[16票、反对1][17票、反对0]票、弃权1票"],
  ["第3项", "第3条", "第3[项][条]"],
])("the comparison of %s and %s keeps numbers whole", (was, is, marked) => {
  const pieces = compared(text(`a:${was}`), text(`a:${is}`)).flatMap((block) => block.pieces)
  expect(pieces.map((piece) => (piece.how === "same" ? piece.text : `[${piece.text}]`)).join("")).toBe(marked)
})
