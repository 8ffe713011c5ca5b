import { expect, test } from "vitest"
import { NEXT_ITEM } from "@/lib/day/run-sheet/data/steps"
import { isPollItem } from "@/lib/day/run-sheet/rules/drafting"
import { draftSteps, sheetChange } from "@/lib/day/run-sheet/rules/edit"
import { shownSteps } from "@/lib/day/run-sheet/rules/fields"
import { scriptGaps } from "@/lib/day/run-sheet/rules/gaps"
import { type RunContent, runContent, runStep } from "@/lib/day/run-sheet/schema"
import { pollWords } from "@/lib/day/votes/queries/polls"
import { spokenPolls } from "@/lib/day/votes/rules/poll-spoken"
import { spokenRounds } from "@/lib/day/votes/rules/spoken"
import type { KeptElection } from "@/lib/day/votes/schema/election"
import type { KeptPoll } from "@/lib/day/votes/schema/poll"
import type { SpokenVoting } from "@/lib/day/votes/schema/spoken"
import { cleanEvent, meeting as meetingOf, NINE } from "@/tests/rules/workflows/readiness/clean-event"
import { CHINESE_VOTES, confirmedElection, NINETY_IN, plainElection } from "@/tests/support/elections"
import { confirmedPoll } from "@/tests/support/polls"

/** The script of a plenary with this agenda: what is said in the steps of each title, and its gaps. */
function scriptOf(
  titles: string[],
  elections: KeptElection[] = [],
  votes: SpokenVoting["votes"] = [],
  polls: KeptPoll[] = [],
) {
  const agenda = titles.map((title) => ({ title, minutes: 60, speaker: "" }))
  const meeting = { ...meetingOf("p0", "第三次全体会议", "PLENARY", NINE), agenda }
  const context = {
    ...cleanEvent(),
    meeting,
    rostrum: [],
    voting: { votes, rounds: spokenRounds(elections, CHINESE_VOTES) },
    polls: spokenPolls(polls, pollWords("zh-CN")),
  }
  let ids = 0
  const sheet = runContent.parse({ steps: draftSteps("election", meeting, () => `step-${ids++}`) })
  const steps = shownSteps(sheet, context)
  return {
    context,
    said: (title: string) => steps.filter((step) => step.title === title).map(({ script }) => script),
    gaps: scriptGaps(sheet, context).map(({ key, mendedAt }) => `${key} ${mendedAt}`),
  }
}
const TIE = confirmedElection({ 甲: 70, 乙: 55, 丙: 55 })
const holding = (words: string) => expect.stringContaining(words)

test("an election fills its own names and figures in, round by round, past an annulled one", () => {
  const annulled = plainElection({}, { id: "void", followsId: TIE.id, number: 2, state: "annulled" })
  const runOff = confirmedElection(
    { 乙: 38, 丙: 43 },
    { round: "runOff", seats: 1 },
    { id: "last", followsId: "void", number: 3 },
  )
  const { said, gaps } = scriptOf(["选举副县长"], [TIE, annulled, runOff])
  expect(said("通过监票人名单")).toEqual([holding("建议由丁香担任总监票人，罗雪担任监票人。")])
  expect(said("分发选票")).toEqual([holding("副县长应选2名，候选人3名，以姓氏笔画为序是：甲、乙、丙。")])
  expect(said("写票")).toEqual([holding("多于2名的无效")])
  expect(said("清点选票")).toEqual([holding("发出选票90张，收回选票90张")])
  expect(said("宣布选举结果")).toEqual([holding("甲当选为副县长。\n乙、丙得票相等")])
  expect(said("后续投票")[0]).toMatch(
    /^（第3轮，再次投票）\n第2轮投票已作废。\n现在进行副县长再次投票。.*得票多的当选.*丙当选为副县长。$/s,
  )
  expect(said("宪法宣誓")[0]).toMatch(/请甲、丙到宣誓台前就位.*请甲领誓/s)
  expect(gaps).toEqual([])
})

test("names no candidate before the lists are approved, and no votes before they are confirmed", () => {
  expect(scriptOf(["选举"], [{ ...TIE, state: "draft" }]).said("分发选票")[0]).not.toContain("甲")
  expect(scriptOf(["选举"], [{ ...TIE, state: "issued" }]).said("宣布选举结果")[0]).not.toMatch(/70|当选/)
})

test("each of two items has its own election, and neither a deputy nor a chief procurator takes the oath", () => {
  const single = (name: string, id: string) =>
    confirmedElection({ [name]: 80 }, { id, office: "chief", seats: 1 }, { id })
  const elections = [single("甲", "市人大代表"), single("乙", "县长"), single("丙", "县人民检察院检察长")]
  const { said } = scriptOf(["选举县长和县人民检察院检察长", "补选市人大代表"], elections)
  expect(said("宣布选举结果").map((text) => text.match(/.(?=当选)/g))).toEqual([["乙", "丙"], ["甲"]])
  expect(said("宪法宣誓")).toEqual([holding("请乙宣誓。")])
})

test("a vote is read at the item of its name, and never at another", () => {
  const votes = [
    { title: "《大会选举办法》（草案）", result: "赞成90票" },
    { title: "关于预算的决议", result: "赞成80票" },
  ]
  const { said } = scriptOf(["表决大会选举办法", "表决各项决议", "通过议程"], [], votes)
  expect(said("表决大会选举办法")[0]).toMatch(/\n赞成90票$/)
  expect(said("表决各项决议")[0]).toMatch(/请放下。\n关于预算的决议：赞成80票$/)
  expect(said("通过议程")).toEqual([holding("赞成＿＿＿票")])
})

function committeeScript(agenda: [title: string, speaker: string][], votes: SpokenVoting["votes"] = []): string[] {
  const { context } = scriptOf([], [], votes)
  const meeting = { ...context.meeting, agenda: agenda.map(([title, speaker]) => ({ title, speaker, minutes: 60 })) }
  let ids = 0
  const sheet = runContent.parse({ steps: draftSteps("committee", meeting, () => `step-${ids++}`) })
  const steps = shownSteps(sheet, { ...context, meeting })
  return agenda.map(([title]) =>
    steps.flatMap(({ script }, at) => (sheet.steps[at].item === title ? script : [])).join("\n"),
  )
}

test("a committee reads the vote on a budget at the budget, and only appointments under 人事任免", () => {
  const votes = [
    { title: "关于批准2026年县本级预算调整方案的决议", result: "赞成11票" },
    { title: "任命周建华为县教育局局长", result: "赞成10票" },
    { title: "关于召开大会的决定", result: "赞成9票" },
  ]
  const [budget, posts] = committeeScript(
    [
      ["审查和批准2026年县本级预算调整方案", ""],
      ["人事任免", ""],
    ],
    votes,
  )
  expect(posts).toMatch(/逐人表决.*赞成的请举手/s)
  expect([budget.match(/赞成\d+票/g), posts.match(/赞成\d+票/g)]).toEqual([["赞成11票"], ["赞成10票"]])
})

test.each([
  ["审查和批准2025年县本级决算", /请县长王建国作报告。.*请审议.*现在就批准2025年县本级决算进行表决.*赞成＿＿＿票/s],
  ["听取决算报告，审查批准2025年决算", /请县长王建国作报告。.*请审议.*进行表决/s],
  ["审议县人民政府关于调整规划的议案", /请县长王建国作说明。.*请审议.*现在就县人民政府关于调整规划的议案进行表决/s],
  ["审议关于提请批准预算调整方案的议案", /现在就关于提请批准预算调整方案的议案进行表决/],
  ["听取和审议关于设立代表联络站的议案", /请审议.*现在就关于设立代表联络站的议案进行表决/s],
  ["审议代表资格审查报告", /请审议.*现在就代表资格审查报告进行表决/s],
  ["听取和审议关于个别代表的代表资格的报告", /请审议.*进行表决/s],
  ["审议关于召开大会的决定（草案）", /请审议.*进行表决/s],
  ["审议关于代表议案办理情况的报告", /请审议，有意见的请发表。$/],
  ["审议《物业管理条例（草案）》", /请审议，有意见的请发表。$/],
  ["票决2027年民生实事项目", /请县长王建国作说明。.*监票人/s],
  ["交流履职体会", /请县长王建国发言。$/],
])("the speaker of %s is called, and nobody is where the agenda names none", (title, said) => {
  expect(committeeScript([[title, "王建国"]])[0]).toMatch(said)
  if (!title.startsWith("听取")) expect(committeeScript([[title, ""]])[0]).not.toMatch(/作报告|作说明|发言。|【/)
})

test.each<[string[], KeptElection[], string]>([
  [[], [], "gap.noAgenda agenda"],
  [["听取政府工作报告"], [], "gap.open step"],
  [["选举县长"], [], "gap.noElection elections"],
  [["选举县长"], [plainElection({}, { state: "draft" })], "gap.electionDraft elections"],
  [["其他"], [TIE], "gap.electionNotOnAgenda agenda"],
])("the agenda %j leaves a gap (%#)", (titles, elections, gap) => {
  expect(scriptOf(titles, elections).gaps).toEqual([gap])
})

test("a void round is not counted, and the round after it says why it is held", () => {
  const issued = plainElection({ candidates: ["甲"] }, { id: "void", state: "issued", figures: NINETY_IN })
  const spoilt = { ...issued, setup: { ...issued.setup, returned: { 1: 91 } } }
  const first = scriptOf(["选举"], [spoilt])
  expect(first.said("分发选票")).toEqual([holding("候选人1名：甲。")])
  expect([...first.said("计票"), ...first.said("宣布选举结果")].join()).not.toMatch(/请计票人|报告计票结果|宣布词/)
  const later = scriptOf(["选举"], [TIE, { ...spoilt, followsId: TIE.id, number: 2 }]).said("后续投票")[0]
  expect(later).toMatch(/本次投票无效.*作废/s)
  expect(later).not.toMatch(/请计票人|计票完毕/)
  const again = plainElection({}, { followsId: "void", number: 2 })
  expect(scriptOf(["选举"], [{ ...spoilt, state: "annulled" }, again]).said("分发选票")).toEqual([
    holding("第1轮投票收回的选票多于发出的选票，投票无效。"),
  ])
})

const PROJECTS = { ...confirmedPoll("projects", [[70], [20], [60]], { places: 2 }), id: "projects" }

test("a poll is scripted as an election is, each at its own item, and nobody is sworn for it", () => {
  const rating = { ...confirmedPoll("rating", [[60, 20]]), id: "rating" }
  const agenda = ["票决民生实事项目", "听取和审议整改报告并进行满意度测评", "选举副县长"]
  const { said, gaps } = scriptOf(agenda, [TIE], [], [rating, PROJECTS])
  expect(said("通过监票人名单")).toEqual([holding("现在宣读总监票人、监票人名单"), holding("建议由丁香")])
  expect(said("分发选票")).toEqual([holding("候选项目共3个：“甲”"), holding("测评事项共1项"), holding("应选2名")])
  expect(said("写票")[0]).toMatch(/多于2个的无效.*全体过半数/s)
  expect(said("宣布票决结果")).toEqual([holding("确定为民生实事项目：“甲”、“丙”")])
  expect(said("宣布测评结果")).toEqual([holding("测评结果为满意")])
  expect(gaps).toEqual(["gap.open step"])
  expect(scriptOf(["票决"], [], [], [{ ...PROJECTS, state: "issued" }]).said("宣布票决结果")[0]).not.toContain("70")
})

test.each([
  ["民生实事项目票决（第二批）", true],
  ["投票表决2027年民生实事项目", true],
  ["对民生实事完成情况进行满意度测评", true],
  ["通过大会选举办法和票决办法", false],
  ["宣布票决结果", false],
  ["听取关于2026年票决项目实施情况的报告", false],
])("whether %s is a poll: %s", (title, expected) => {
  expect(isPollItem(title)).toBe(expected)
})

test.each<[string, KeptPoll[], string[]]>([
  ["票决民生实事项目", [], ["gap.noPoll polls"]],
  ["票决民生实事项目", [{ ...PROJECTS, state: "draft" }], ["gap.pollDraft polls"]],
  ["满意度测评", [PROJECTS], ["gap.noPoll polls", "gap.pollNotOnAgenda agenda"]],
  ["请【某某】介绍经验", [], ["gap.open step", "gap.open step"]],
])("the item %s leaves a gap (%#)", (title, polls, gaps) => {
  expect(scriptOf([title], [], [], polls).gaps).toEqual(gaps)
})

test("a recorded vote that the script skips is a gap, until the script follows the agenda", () => {
  const votes = [{ title: "关于养老服务情况的报告", result: "赞成17票" }]
  const { context, gaps } = scriptOf(["审议关于养老服务情况的报告", "其他"], [], votes)
  expect(gaps).toEqual(["gap.voteUnscripted follow"])
  const follow = (sheet: RunContent): RunContent => {
    const change = sheetChange(sheet, { eventId: "", meetingId: "", revision: 0, edit: "follow" }, context, () => "new")
    return { ...sheet, ...(change.ok && change.value) }
  }
  const followed = follow(follow(runContent.parse({ steps: draftSteps("committee", context.meeting, () => "old") })))
  expect(scriptGaps(followed, context)).toEqual([])
  const said = shownSteps(followed, context).map(({ script }) => script)
  expect(said.join().match(/请审议|赞成17票|第二项/g)).toEqual(["请审议", "赞成17票", "第二项"])
  expect(scriptOf(["其他"], [], votes).gaps).toEqual(["gap.voteNotOnAgenda agenda"])
})

test("a script with one sentence for its poll has a gap, until it follows the agenda", () => {
  const { context } = scriptOf(["票决"], [], [], [PROJECTS])
  const sheet = runContent.parse({
    steps: [runStep.parse({ id: "old", item: "票决", title: "{议题}", script: NEXT_ITEM })],
  })
  expect(scriptGaps(sheet, context)).toMatchObject([{ key: "gap.pollUnscripted", mendedAt: "follow" }])
  const change = sheetChange(sheet, { eventId: "", meetingId: "", revision: 0, edit: "follow" }, context, () => "new")
  const followed = { ...sheet, ...(change.ok && change.value) }
  expect([scriptGaps(followed, context), followed.steps.some(({ title }) => title === "计票")]).toEqual([[], true])
})
