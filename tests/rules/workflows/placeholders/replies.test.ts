import { expect, test } from "vitest"
import { readLines } from "@/lib/platform/xlsx"
import type { ReplyRow } from "@/lib/workflows/placeholders/rules/paste/draft"
import { lookupIn } from "@/lib/workflows/placeholders/rules/paste/lookup"
import { unusedWords } from "@/lib/workflows/placeholders/rules/paste/marks"
import { readPaste } from "@/lib/workflows/placeholders/rules/paste/read-paste"
import { proposeForRow } from "@/lib/workflows/placeholders/rules/paste/typed-name"
import type { PlaceChange } from "@/lib/workflows/placeholders/schema/changes"
import { CHAIN, CHAT, district, LATER_CHAIN, PARAGRAPH, REPLACEMENTS } from "@/tests/support/unit-office"

const lookup = district()
const NOTHING = new Set<string>()

/** The paragraph's table. A row's id is its unit and its number there; `names` fills places. */
function table(names: Record<string, string> = {}): ReplyRow[] {
  const counts = new Map<string, number>()
  return readPaste(PARAGRAPH, { rows: [], dealtWith: NOTHING }, lookup).proposals.map(({ options: [change] }) => {
    const { unit, askedFor, person } = change as Extract<PlaceChange, { kind: "add" }>
    counts.set(unit, (counts.get(unit) ?? 0) + 1)
    const id = person?.name ?? `${unit}${counts.get(unit)}`
    const name = person?.name ?? names[id] ?? ""
    return {
      id,
      unit,
      askedFor,
      name,
      inPlaceOf: "",
      isUnitPlace: !person,
      isSilent: false,
      state: name ? "named" : "unnamed",
    }
  })
}

function show(change: PlaceChange): string {
  if (change.kind === "add") return `+${change.unit} ${change.person?.name}`
  if (change.kind !== "name") return `${change.id} ${change.kind}`
  const { person, inPlaceOf, reason } = change
  const words = [change.id, person?.name, person?.personId ? "" : person?.post, inPlaceOf && `替${inPlaceOf}`, reason]
  return words.filter(Boolean).join(" ")
}

function read(text: string, rows = table(), dealtWith = NOTHING) {
  const reading = readPaste(text, { rows, dealtWith }, lookup)
  const proposed = reading.proposals.map(({ options, doubt }) => `${show(options[0])}${doubt ? "?" : ""}`)
  return { ...reading, proposed, unused: unusedWords(reading.lines) }
}

test("a 接龙 fills its units' places, takes no sender for an attendee, and offers the known person for a typo", () => {
  const { proposed, unused, kind } = read(CHAIN)
  expect(kind).toBe("replies")
  expect(unused).toEqual([])
  expect(proposed).toEqual([
    "区发展和改革局1 刘志强",
    "区教育局1 杨丽萍",
    "区工业和信息化局1 黄海波",
    "区公安分局1 吴刚",
    "区民政局1 徐红梅",
    "区财政局1 钱进 副局长 替马文斌 在市里开会",
    "青山镇1 袁青松",
    "青山镇2 毛小兵 副镇长",
    "东湖街道1 肖东",
    "东湖街道2 邱实 副主任",
    "区应急管理局1 唐安民",
    "区应急管理局2 秦川 副局长",
    "区城市管理局1 邓成",
    "区住房和城乡建设局1 高建设?",
  ])
})

test("the lines of an earlier paste do not come back", () => {
  const { proposed, unused, oldLines } = read(
    LATER_CHAIN,
    table({ 青山镇1: "袁青松", 青山镇2: "毛小兵" }),
    new Set(read(CHAIN).digests),
  )
  expect(oldLines).toBe(17)
  expect(proposed).toEqual([
    "西城街道1 田西平",
    "西城街道2 江涛 副主任",
    "白沙镇1 潘白杨",
    "南苑街道1 董南",
    "南苑街道2 武平",
    "经开区管委会1 彭开元",
    "经开区管委会2 常青 安监局局长?",
    "区自然资源局1 郭大山?",
    "区卫生健康局1 宋康",
    "区人力资源和社会保障局1 胡晓燕",
    "区农业农村局1 leave",
    "+区司法局 朱正义?",
    "青山镇2 乔峰 副镇长",
  ])
  expect(unused).toEqual(["自规局"])
})

test("loose chat replies belong to their senders' units", () => {
  const { proposed, unused } = read(CHAT)
  expect(proposed).toEqual([
    "区交通运输局1 林远航",
    "区商务局1 梁宏?",
    "区文化和旅游局1 谢雅琴",
    "南苑街道1 董南",
    "南苑街道2 武平 副主任",
    "区市场监督管理局1 冯卫东",
    "区消防救援大队1 曹勇",
  ])
  expect(unused).toEqual(["农业农村局郑丰年局长出差，人员待定"])
})

const NAMED = { 区财政局1: "马文斌", 青山镇1: "袁青松", 青山镇2: "毛小兵" }

test.each<[string, string[], string[]?]>([
  [
    "参会回执\n填报单位（盖章）：白沙镇人民政府\n姓名\t职务\t联系电话\n潘白杨\t镇长\t13900020029\n尹力\t副镇长\t13900050002",
    ["白沙镇1 潘白杨", "白沙镇2 尹力 副镇长"],
  ],
  ["编号\t姓名\t职务\t答复（出席、请假、委托出席）\nR2e6c30\t郭大山\t局长\t出席", ["区自然资源局1 郭大山"]],
  [
    "单位\t姓名\t职务\t备注\n教育局\t邓凯\t副局长\t局长出差，已向罗区长请假",
    ["区教育局1 邓凯 副局长?"],
    ["局长出差", "已向罗区长请假"],
  ],
  ["2. 白沙 潘白杨", ["白沙镇1 潘白杨"]],
  ["序号\t单位\t姓名\n1\t西城街道\t江涛\n2\t\t田西平", ["西城街道2 江涛", "西城街道1 田西平"]],
  ["财政局 马文斌", []],
  ["教育局 刘文博 副局长（杨局长在市里开会）", ["区教育局1 刘文博 副局长 替杨丽萍 在市里开会?"]],
  ["白沙镇\n姓 名\t性别\t职 务\n潘白杨\t男\t镇长\n白 杨\t女\t副镇长", ["白沙镇1 潘白杨", "白沙镇2 白杨 副镇长?"]],
  ["@小周 财政局马文斌局长因病请假，不派人了", ["区财政局1 leave?"]],
  ["13900020002\t局长\t杨丽萍\t教育局", ["区教育局1 杨丽萍"]],
  [
    "民政局-刘婷\n2027年01月04日 15:05\n收到\n\n民政局-刘婷\n2027年01月04日 15:07\n徐红梅局长参会",
    ["区民政局1 徐红梅"],
  ],
  ["填报单位：民政局\n联系人：刘婷", [], ["联系人：刘婷"]],
  ["财政局 苗芳 副局长（马局长下村，代会）", ["区财政局1 苗芳 副局长 替马文斌 下村?"]],
  ["财政局 改为褚亮参加，马局长有紧急警情", ["区财政局1 褚亮 替马文斌 有紧急警情?"]],
  ["东湖街道办 邹凯 副主任", ["东湖街道2 邹凯 副主任"]],
  ["东湖街道办事处邹凯", ["东湖街道2 邹凯"]],
  ["东湖街道 主任肖东，副主任蒋丽", ["东湖街道1 肖东", "东湖街道2 蒋丽 副主任"]],
  ["东湖街道 还没定", []],
  ["财政局 钱进", ["区财政局1 钱进?"]],
  ["青山镇 乔峰", ["+青山镇 乔峰?"]],
  ["财政局钱进代马文斌参加", ["区财政局1 钱进 替马文斌"]],
  ["财政局 马文斌（钱进代）", ["区财政局1 钱进 替马文斌"]],
  ["财政局改为钱进", ["区财政局1 钱进"]],
  ["财政局马文斌请假，钱进参加", ["区财政局1 钱进 替马文斌"]],
  ["财政局马文斌请假 钱进", ["区财政局1 钱进 替马文斌?"]],
  ["财政局马文斌下午请假，钱进参加", ["区财政局1 钱进 替马文斌 下午?"]],
  ["财政局马文斌请假，钱进也不参加", [], ["财政局马文斌请假，钱进也不参加"]],
  ["教育局 杨丽萍参加？", ["区教育局1 杨丽萍?"]],
  ["教育局杨丽萍 收到", ["区教育局1 杨丽萍?"]],
  ["财政局马文斌出差请假", ["区财政局1 leave"]],
  ["财政局马文斌下午请假", ["区财政局1 leave?"]],
  ["财政局马文斌不请假了", [], ["财政局马文斌不请假了"]],
  ["教育局杨丽萍能不能请假？", [], ["教育局杨丽萍能不能请假"]],
  ["教育局杨丽萍不请假了，照常参加", ["区教育局1 杨丽萍?"], ["不", "照常"]],
  ["教育局 杨丽萍 请假", ["区教育局1 leave"]],
  ["青山镇 请假", ["青山镇1 leave?", "青山镇2 leave?"]],
  ["陈晓东 请假", ["陈晓东 leave"]],
  ["教育局 杨丽萍不一定参加", ["区教育局1 杨丽萍?"], ["不一定"]],
  ["教育局 蔡敏", ["区教育局1 蔡敏?"]],
  ["白沙镇 潘白杨、方圆", ["白沙镇1 潘白杨", "白沙镇2 方圆?"]],
  ["小林 白沙镇 李和平", ["白沙镇2 李和平?"], ["小林"]],
  ["教育局 郭大山", ["区教育局1 郭大山?"]],
  ["教育局杨丽萍，民政局徐红梅", ["区教育局1 杨丽萍", "区民政局1 徐红梅"]],
  ["1. 教育局 杨丽萍\n2. 王小二", ["区教育局1 杨丽萍"], ["王小二"]],
  ["方晴:\n安监的常青也去", [], ["安监的常青也去"]],
  ["1. 水务局", [], ["水务局"]],
  ["1. 教育局 杨丽萍\n2. 教育局 杨丽萍换成周联", ["区教育局1 周联"]],
  ["1. 教育局 杨丽萍\n\n不好意思，教育局改为周联副局长参加", ["区教育局1 周联 副局长"]],
  ["1. 教育局 杨丽萍\n\n教育局改为周联参加，麻烦登记", ["区教育局1 杨丽萍", "区教育局1 周联?"], ["麻烦登记"]],
])("%s", (text, proposed, unused = []) => {
  const reading = readPaste(text, { rows: table(NAMED), dealtWith: NOTHING }, lookup, "replies")
  expect(reading.proposals.map(({ options, doubt }) => `${show(options[0])}${doubt ? "?" : ""}`)).toEqual(proposed)
  expect(unusedWords(reading.lines)).toEqual(unused)
})

test("a paragraph that is pasted again proposes only what the table lacks", () => {
  const { kind, proposals } = read(`${PARAGRAPH}\n（五）区审计局、司法局分管负责同志。`)
  expect(kind).toBe("paragraph")
  expect(proposals.map(({ options: [change] }) => change.kind === "add" && change.unit)).toEqual([
    "区审计局",
    "区司法局",
  ])
})

test.each([
  ["区市场监督管理局1", "冯卫冬", "冯卫东?"],
  ["区市场监督管理局1", "冯卫东", "冯卫东"],
  ["区商务局1", "梁局", "梁宏?"],
  ["区商务局1", "王局", null],
  ["区商务局1", "钱进 副局长 13900000001", "钱进 副局长"],
  ["区商务局1", "张三、李四", "张三?"],
  ["区商务局1", "我们梁局参加", "梁宏?"],
  ["区商务局1", "扎西 副局长", "扎西 副局长"],
  ["区商务局1", "扎西", "扎西?"],
  ["区商务局1", "请假", "leave"],
  ["经开区管委会2", "安监的常青也去", "常青?"],
])("in the row of %s, %s", (id, text, expected) => {
  const proposal = proposeForRow(text, table().find((row) => row.id === id) as ReplyRow, lookup)
  expect(proposal && `${show(proposal.options[0])}${proposal.doubt ? "?" : ""}`).toBe(expected && `${id} ${expected}`)
})

test.each(REPLACEMENTS)("%s hands the place over", (entry) => {
  const { proposals } = read(`1. ${entry.replace("甲", "马文斌").replace("乙", "周联")}`, table(NAMED))
  expect(proposals).toMatchObject([{ options: [{ kind: "name", id: "区财政局1", person: { name: "周联" } }] }])
})

test("English replies name, replace and excuse representatives", () => {
  const units = ["Harlow Trust", "North Museum", "Fenwick Auditors", "Oakfield"]
  const english = lookupIn({
    units: units.map((name) => ({ name, otherNames: [], headId: null, liaisonId: null })),
    groups: [],
    people: [{ id: "al", name: "Al Reyes", unit: "North Museum", post: "Director" }],
  })
  const rows = units.map((unit): ReplyRow => {
    const name = unit === "North Museum" ? "Al Reyes" : ""
    return { id: unit, unit, askedFor: "", name, inPlaceOf: "", isUnitPlace: true, isSilent: false, state: "unnamed" }
  })
  const text = `Harlow Trust: Ann Lee, Finance Director, ann@example.org
North Museum: Jo Park instead of Al Reyes
Fenwick Auditors sends apologies
Oakfield - probably Sam Cole`
  const { proposals, lines } = readPaste(text, { rows, dealtWith: NOTHING }, english)
  expect(proposals.map(({ options, doubt }) => `${show(options[0])}${doubt ? "?" : ""}`)).toEqual([
    "Harlow Trust Ann Lee Finance Director",
    "North Museum Jo Park 替Al Reyes",
    "Fenwick Auditors leave",
  ])
  expect(unusedWords(lines)).toEqual(["Oakfield - probably Sam Cole"])
})

test("a form that is saved as CSV is read by its columns", async () => {
  const bytes = Buffer.from("单位,姓名,是否参加\n教育局,杨丽萍,是\n财政局,马文斌,否\n")
  const lines = await readLines({ name: "回执.csv", bytes })
  expect(read(lines.ok ? lines.value.join("\n") : "").proposed).toEqual(["区教育局1 杨丽萍", "区财政局1 leave"])
})
