import { describe, expect, test } from "vitest"
import { FLEET } from "@/lib/cars/car-accounts/rules/import/fleet-list"
import { MEMBERS } from "@/lib/core/directory/rules/import-lists"
import { planMembers } from "@/lib/core/directory/rules/import-plan"
import { entriesOf } from "@/lib/core/people/rules/import/entry"
import { takePostsAsRoles } from "@/lib/core/people/rules/import/role"
import { ROLL } from "@/lib/veterans/rules/import/list"
import { NOBODY, readPeople, readPhoneList } from "@/tests/support/imports/lists/people"
import { readSheets, sheetOf } from "@/tests/support/imports/read"
import { carriedOut, planOf } from "./sample"

const people = (text: string, answers = {}) => readPeople([sheetOf(text)], NOBODY, answers)
const members = (text: string) =>
  readSheets(MEMBERS, { groups: [], hasGroups: true }, [sheetOf(text)], {
    judge(rows) {
      const entries = entriesOf(rows, { category: "DEPUTY" })
      takePostsAsRoles(entries)
      return planMembers(entries, { ...NOBODY, of: "body", phones: new Map() })
    },
  })
const keptOf = ({ keptColumns }) => (keptColumns ?? []).map(({ heading, text }) => `${heading}=${text}`)
const statuses = ({ rows }) => rows.map(({ status }) => status)

describe("two columns of posts", () => {
  test("in a body, one is the role and the other the post", () => {
    const { writes } = members("职务|姓名|工作单位及职务\n主任委员|江海|县税务局副局长\n|江河|县审计局局长\n委员|丁香|")
    expect(writes.map(({ values }) => [values.duty, values.post])).toEqual([
      ["主任委员", "县税务局副局长"],
      ["", "县审计局局长"],
      ["委员", ""],
    ])
  })

  test("elsewhere, the one that is not stored is kept", () => {
    const { writes } = people("姓名|职务|原单位及职务\n江海|委员|县税务局副局长\n江河|会长|县审计局局长")
    expect(writes.people.map((write) => [write.values.post, ...keptOf(write)])).toEqual([
      ["县税务局副局长", "职务=委员"],
      ["会长", "原单位及职务=县审计局局长"],
    ])
  })
})

describe("words of leaving", () => {
  const list = "姓名|备注|变动情况\n江海|2026年9月辞去委员职务|\n江河||已调离，代表资格终止\n丁香|清真|"

  test("are one question with examples, whose answer is not remembered", () => {
    expect(people(list).open).toMatchObject([
      { code: "leaving", rows: [2, 3], examples: ["江海：2026年9月辞去委员职务", "江河：已调离，代表资格终止"] },
    ])
    const left = people(list, { leaving: "skip" })
    expect([statuses(left), left.lasting]).toEqual([["skipped", "skipped", "create"], { leaving: null }])
    expect(statuses(people(list, { leaving: "read" }))).toEqual(["create", "create", "create"])
  })

  test("are each roll's own", () => {
    const cars = sheetOf("车辆|备注\n1号车|拟于年底拍卖\n2号车|应急处置用车")
    expect(readSheets(FLEET, {}, [cars]).open).toMatchObject([{ code: "leaving", rows: [2] }])
    const roll = sheetOf("姓名|备注\n江海|关系已转出\n江河|独居")
    expect(readSheets(ROLL, {}, [roll]).open).toMatchObject([{ code: "leaving", rows: [2] }])
  })
})

test("a room or a line in place of a name is a question", () => {
  const list = "姓名|手机\n值班室|86120000\n传真|86120001\n刘文科|13900001111"
  expect(readPhoneList([sheetOf(list)]).open).toMatchObject([{ code: "no_person", rows: [2, 3] }])
  expect(people(list, { no_person: "skip" }).writes.people.map(({ values }) => values.name)).toEqual(["刘文科"])
})

test("what stands in brackets is kept with its own person", () => {
  const { writes } = readPhoneList([
    sheetOf("姓名|手机|办公电话\n江海（借调）、江河||\n丁香（团长）|13705710502（女儿）|86120011（传真）"),
  ])
  expect(writes.map(keptOf)).toEqual([
    ["姓名附注=借调"],
    [],
    ["电话附注=女儿（尾号0502）\n传真（尾号0011）", "团内职务=团长"],
  ])
  expect(writes[2].phones).toEqual(["86120011"])
})

test("a masked number says nothing, and clears none", () => {
  const masked = readPhoneList([sheetOf("姓名|手机|办公电话\n江海|139****1111|****0011、****")])
  expect([masked.problems, masked.writes[0].values.phone, masked.writes[0].phones]).toEqual([[], "", []])
  const known = carriedOut(planOf([sheetOf("姓名|手机\n江海|13900001111")]))
  expect(statuses(readPeople([sheetOf("姓名|手机\n江海|139****1111")], known))).toEqual(["unchanged"])
})

test("only a close name of a group is asked about, and only close ones are offered", () => {
  const groups = ["城关镇代表团", "白石乡代表团", "第一代表团"].map((name, position) => ({
    id: name,
    kind: "DELEGATION" as const,
    name,
    shortName: name,
    position,
  }))
  const sheet = sheetOf("姓名|代表团\n江海|北岭代表团\n江河|第二代表团\n丁香|城观代表团")
  expect(readPeople([sheet], { ...NOBODY, groups }).open).toMatchObject([
    { rows: [4], options: [{ id: "城关镇代表团" }, { id: "newGroup" }] },
  ])
})

test("the preview shows what is taken from a name or a remark", () => {
  expect(people("姓名|备注\n丁香（女，苗族）|团长").rows[0].further).toMatchObject({
    sex: [{ word: "people.sex.FEMALE" }],
    ethnicity: ["苗族"],
    duty: ["团长"],
  })
})

test("what a title gives is named by its value", () => {
  const { preview } = people("县十八届人大五次会议列席人员名单\n姓名|单位\n江海|县税务局")
  expect(preview.questions).toMatchObject([{ code: "given", data: { value: { word: "people.category.OBSERVER" } } }])
})

test("a sample row is no record", () => {
  const read = people(
    "序号|姓名|备注\n|例：张三|\n示例|李四|\n1|王五（示例）|\n2|赵六|此行为示例，请删除\n3|江海|例如清真",
  )
  expect(statuses(read)).toEqual(["skipped", "skipped", "skipped", "skipped", "create"])
})

describe("terms", () => {
  test.each([
    ["2022.01-2025.06", "2022-01-01", "2025-06-30"],
    ["2022年1月至今", "2022-01-01", null],
    ["2022-2026", "2022-01-01", "2026-12-31"],
    ["2022-01-15至2025-06-03", "2022-01-15", "2025-06-03"],
    ["2022-01-15", "2022-01-15", null],
  ])("任期 %s is read in a body", (cell, fromDay, untilDay) => {
    const { writes, open } = members(`姓名|任期\n江海|${cell}`)
    expect([open, writes[0].joins]).toEqual([[], { fromDay, untilDay }])
  })

  test("one without days is kept, and one that ends before it begins is an error", () => {
    expect(keptOf(members("姓名|任期\n江海|十八届").writes[0])).toEqual(["任期=十八届"])
    expect(statuses(members("姓名|任职时间|免职时间\n江海|2024.5|2023.5"))).toEqual(["error"])
  })

  test.each(["离任时间", "调离时间", "去世时间", "是否退出"])("a filled cell under %s is asked about", (heading) => {
    const list = `姓名|${heading}\n江海|2025.6\n江河|\n丁香|否`
    for (const { open } of [people(list), readPhoneList([sheetOf(list)])])
      expect(open).toMatchObject([{ code: "leaving", rows: [2], examples: [`江海：${heading} 2025.6`] }])
  })

  test("a day that is only planned is not", () => {
    expect(people("姓名|预计离任时间\n江海|2030.6").open).toEqual([])
  })
})

test("spaced-out posts and roles are one word, and two posts stay two", () => {
  const { writes } = members("姓名|委员会职务|现任职务\n江海|委  员|副 局 长\n江河|委员|书记 局长")
  expect(writes.map(({ values }) => [values.duty, values.post])).toEqual([
    ["委员", "副局长"],
    ["委员", "书记 局长"],
  ])
})

test("outside lines are office numbers, also under a common heading", () => {
  const phonesIn = (text: string) => readPhoneList([sheetOf(text)]).writes[0].phones
  expect(phonesIn("姓名|外线|短号|手机\n江海|8862001|6001|13800000001")).toEqual(["8862001", "6001"])
  expect(phonesIn("姓名|联系方式|\n|办公电话|手机\n江海|8862001|13800000001")).toEqual(["8862001"])
})

test.each([
  ["科室", "县人大常委会办公室", ["科室=办公室"]],
  ["部门", "县人大常委会办公室", ["部门=办公室"]],
  ["单位", "办公室", []],
])("办公室 under %s leaves a known person in %s", (heading, unit, kept) => {
  const before = carriedOut(planOf([sheetOf("姓名|单位|手机\n江海|县人大常委会办公室|13800000001")]))
  const [write] = readPeople([sheetOf(`姓名|${heading}|手机\n江海|办公室|13800000001`)], before).writes.people
  expect([write.values.unit, keptOf(write)]).toEqual([unit, kept])
})

test("roles under an unknown heading are asked about, and lose what is said of them all", () => {
  const rows = "\n主任委员|江海|局长\n委员（按姓氏笔画为序）|丁香|教师"
  expect(members(`分工|姓名|职务${rows}`).open.map(({ code }) => code)).toEqual(["betrayed"])
  expect(members(`委内职务|姓名|职务${rows}`).writes.map(({ values }) => values.duty)).toEqual(["主任委员", "委员"])
})

test("a further list goes behind the first, and stays there when it comes again", () => {
  const further = [sheetOf("序号|姓名\n#1|邵德昌\n#2|何立秋")]
  const first = carriedOut(planOf([sheetOf("序号|姓名\n#1|江海\n#2|丁香\n#3|马文远")]))
  const both = carriedOut(planOf(further, first), first)
  expect(both.existing.map(({ listNumber }) => listNumber)).toEqual([1, 2, 3, 4, 5])
  expect(planOf(further, both).renumber).toEqual([])
  expect(planOf([sheetOf("序号|姓名\n#4|邵德昌\n#5|何立秋")], both).renumber).toEqual([])
})

test("people in a column that is only kept are said not to be listed", () => {
  const { problems } = people("组别|组长|成员|联系电话\n秘书组|何立秋|罗小雪、马文远|13900001111", {
    "column:组长": "name",
  })
  expect(problems).toContain("names_only_kept")
})
