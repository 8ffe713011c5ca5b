import { EditorState, Selection } from "prosemirror-state"
import { expect, test } from "vitest"
import { documentOf, schemaWith } from "@/app/(office)/meetings/[meetingId]/minutes/_editor/document"
import { leavesPastedTable } from "@/app/(office)/meetings/[meetingId]/minutes/_editor/table-commands"
import { searchableUnit } from "@/lib/core/people/queries/search-keys"
import { asOpinion } from "@/lib/follow-up/minutes/rules/opinion"
import { outsidersAt } from "@/lib/follow-up/minutes/rules/outsiders"
import { itemBody, proseAsSigned } from "@/lib/follow-up/minutes/rules/paper"
import { readDecision } from "@/lib/follow-up/minutes/rules/read-decision"
import { electionInProse, voteInProse } from "@/lib/follow-up/minutes/rules/results"

test.each([
  ["请常委会办公室邵文渊负责。", "县人大常委会办公室", "邵文渊", ""],
  ["请县人大办落实。", "县人大常委会办公室", "邵文渊", "此项工作由邵文渊负责。"],
  ["请住建局落实。", "县住房和城乡建设局", "", ""],
  ["请县政府落实。", "云溪县人民政府", "", ""],
  ["请市场监督管理局配合。", "县应急管理局", "", "此项工作由县应急管理局负责。"],
])("a decision adds only what it does not say: %s", (text, unit, owner, added) => {
  const decisions = [{ blockId: "d", number: 1, unit, owner, supervisor: "", due: "", dueWords: "" }]
  const item = { title: "", blocks: [{ id: "d", kind: "decision", text } as const], decisions, votes: [] }
  expect(itemBody(item, "prose")[0]?.text).toBe(text + added)
})

test.each([
  ["会议要求，县交通运输局完成白鹭乡危桥改造。", ["县交通运输局"]],
  ["请常委会办公室邵文渊负责。", ["县人大常委会办公室"]],
  ["请市人大常委会办公室指导。", []],
  ["由县住建局会同县交通运输局排查。", ["县住房和城乡建设局"]],
  ["请市住建局指导。", []],
])("the unit of %s", (text, expected) => {
  const units = ["县交通运输局", "县住房和城乡建设局", "白鹭乡", "县人大常委会办公室"].map((name) =>
    searchableUnit(name),
  )
  expect(readDecision(text, { saidOn: "2026-12-30", ownDays: [], units }).units).toEqual(expected)
})

test.each([
  ["审查和批准县本级预算调整方案", "批准了县本级预算调整方案"],
  ["审查、批准2025年县级决算（草案）", "批准了2025年县级决算（草案）"],
  ["听取和审议县政府关于环境状况的报告", "表决通过了县政府关于环境状况的报告"],
  ["讨论通过《议事规则》", "表决通过了《议事规则》"],
  ["表决关于批准决算的决议", "表决通过了关于批准决算的决议"],
  ["通过表决办法", "表决通过了表决办法"],
  ["表决审议意见", "表决通过了审议意见"],
])("the vote on %s has one verb", (title, expected) => {
  expect(voteInProse({ title, result: "赞成9票。通过。" })).toBe(`会议以赞成9票，${expected}。`)
})

test("votes and elections are sentences", () => {
  expect(voteInProse({ title: "表决免去王伟的职务", result: "赞成1票，反对9票，弃权0票。未获通过。" })).toBe(
    "会议对免去王伟的职务的事项进行了表决，赞成1票、反对9票、弃权0票，未获通过。",
  )
  expect(
    electionInProse("副县长正式选举", ["副县长得票情况：甲40票。", "甲当选为副县长。", "副县长尚缺1名。"], ["副县长"]),
  ).toBe("会议进行了副县长正式选举。得票情况：甲40票。甲当选为副县长。尚缺1名。")
})

test.each([
  ["祁连山委员建议，先修桥。", ["建议先修桥。"]],
  ["贺兰舟：我们将尽快办理。", []],
  ["贺兰舟县长表示将尽快办理。", []],
  ["贺县长回应：马上办。", []],
  ["蒋春华（副县长）：一定落实。", []],
  ["列席代表李四：路太窄。", []],
  ["祁连山：贺兰舟表示要办的事还没有办。", ["贺兰舟表示要办的事还没有办。"]],
  ["会议要求县政府：年内完成。", ["会议要求县政府：年内完成。"]],
  ["会议对县政府表示肯定。", ["会议对县政府表示肯定。"]],
  ["产业布局：有待优化。", ["产业布局：有待优化。"]],
  ["县财政局：资金已安排。", []],
  ["存在的问题：资金不足。", ["存在的问题：资金不足。"]],
  ["会议听取了县长所作的报告。", []],
  ["会议听取和审议了该报告，认为成效明显。", ["会议认为成效明显。"]],
])("an opinion names no speaker and hears the report once: %s", (text, expected) => {
  const people = ["祁连山", "贺兰舟"].map((name) => ({ id: name, name, isNear: true }))
  const lists = { present: "", observers: "蒋春华（县政府）" }
  const participants = people.map((one) => ({ ...one, category: "DEPUTY", post: "", unit: "", presidiumDuty: "" }))
  const outsidersIn = outsidersAt({ participants, speakers: people, lists, reporter: "县长 贺兰舟", eventTitle: "" })
  expect(asOpinion([{ level: 0, text }], people, outsidersIn).body.map((line) => line.text)).toEqual(expected)
})

test("what is typed after pasting a table stands below it", () => {
  const schema = schemaWith({ text: "", row: "", decision: "", note: "", clash: "" })
  const doc = documentOf(schema, [{ id: "a", kind: "text", text: "下文" }])
  const state = EditorState.create({ doc, plugins: [leavesPastedTable] })
  const tr = state.tr.insert(0, documentOf(schema, [{ id: "r", kind: "row", text: "修路｜120" }]).child(0))
  const pasted = state.apply(tr.setSelection(Selection.near(tr.doc.resolve(2))).setMeta("paste", true))
  expect(pasted.tr.insertText("完").doc.children.map((node) => node.textContent)).toEqual(["修路120", "完", "下文"])
})

test("an election keeps the words in which it was signed, while its result is the same", () => {
  const told = (votes: number) => ({
    prose: `会议进行了代表另行选举。得票情况：甲${votes}票。`,
    unabridged: `会议进行了代表另行选举。代表得票情况：甲${votes}票。`,
  })
  const text = "会议进行了代表补选（第2次）。代表得票情况：甲8票。"
  expect([8, 9].map((votes) => proseAsSigned(told(votes), { body: [{ text }] }))).toEqual([text, told(9).prose])
})

test.each([
  ["县财政局牵头，县教育局配合，6月底前完成。", ["县教育局"]],
  ["由县财政局负责，县教育局、县水利局协助。", ["县教育局", "县水利局"]],
  ["由县财政局会同县水利局排查，报县教育局。", ["县水利局"]],
  ["县教育局配合县财政局排查。", ["县教育局"]],
  ["县财政局完成排查。", []],
])("the assisting units of %s", (text, expected) => {
  const units = ["县财政局", "县教育局", "县水利局"].map((name) => searchableUnit(name))
  expect(readDecision(text, { saidOn: "2026-12-30", ownDays: [], units }).helpers).toEqual(expected)
})

test.each([
  ["县财政局、县教育局分别于年底前完成整改。", ["县财政局", "县教育局"], []],
  ["请县财政局和县教育局各自排查。", ["县财政局", "县教育局"], []],
  ["县财政局、县教育局于年底前完成整改。", [], []],
  ["县财政局牵头，县教育局、县水利局分别配合。", [], []],
  ["县财政局、县教育局分别于3月底前、6月底前完成整改。", [], []],
  ["县财政局、县文旅局分别于年底前完成整改。", [], ["县文旅局"]],
  ["县教育局会同县住建局在3个月内完成排查。", [], ["县住建局"]],
  ["由县教育局会同县水利局、城关街道和县住建局排查。", [], ["城关街道", "县住建局"]],
  ["县财政局牵头，县住建局、县水利局配合。", [], ["县住建局"]],
  ["县财政局会同有关部门排查，各乡镇配合。", [], []],
  ["县财政局会同县水利局对各中心开展排查。", [], []],
])("the units that each have a task, and the names that are not known, in %s", (text, each, unknown) => {
  const units = ["县财政局", "县教育局", "县水利局"].map((name) => searchableUnit(name))
  expect(readDecision(text, { saidOn: "2026-12-30", ownDays: [], units })).toMatchObject({ each, unknown })
})
