import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { readTables } from "@/lib/platform/xlsx"
import { readPhoneList } from "@/tests/support/imports/lists/people"
import { sheetOf } from "@/tests/support/imports/read"
import { carriedOut, codesOf, planOf, tablesOf } from "./sample"

/** Each person as "张小伟 13800001111", each row left out as "10 phone_extension". */
async function peopleOf(name: string): Promise<{ people: string[]; left: string[] }> {
  const tables = await readTables({ name, bytes: readFileSync(`tests/fixtures/sheets/${name}`) })
  if (!tables.ok) throw new Error(tables.refusal.code)
  const plan = planOf(tables.value)
  return {
    people: plan.create.map(({ values: { name, phone, post } }) => [name, phone || post].join(" ")),
    left: plan.rows.flatMap(({ row, status, problems }) =>
      status === "error"
        ? problems.filter(({ severity }) => severity === "error").map(({ code }) => `${row} ${code}`)
        : [],
    ),
  }
}

test("phones as spreadsheet programs and people leave them", async () => {
  expect(await peopleOf("phones.csv")).toEqual({
    people: [
      "张小伟 13800001111",
      "李小红 13800001112",
      "王小明 13800001113",
      "赵小刚 13800001114",
      "钱小美 13800001115",
      "孙小雨 87654321",
      "周小川 13800001117",
      "吴小亮 13800001118",
      "郑小云 ",
      "冯小天 13800001120",
      "陈小雪 13800001121",
      "褚·小卫 ",
    ],
    left: ["14 person_twice"],
  })
})

test("two lists side by side: everybody with their own unit", async () => {
  expect(await peopleOf("roster-side-by-side.xlsx")).toEqual({
    people: ["张小伟 甲局局长", "李小红 乙局局长", "王小明 丙局局长", "赵小刚 丁局局长"],
    left: [],
  })
})

test("names that look like formulas are left out by name, and nobody else is", async () => {
  const { people, left } = await peopleOf("formula-names.csv")
  expect(people.map((one) => one.split(" ")[0])).toEqual(["王=1", "张伟"])
  expect(left).toEqual(["2 formula_name", "3 formula_name", "4 formula_name", "5 formula_name"])
})

test("a delegation that stands beside its first member only holds for the others too", () => {
  const rows = [
    ["代表团", "姓名", "手机"],
    ["城关镇代表团", "甲一", "13800000001"],
    [null, "乙二", "13800000002"],
    [null, "丙三", "13800000003"],
    ["东山镇代表团", "丁四", "13800000004"],
    [null, "戊五", "13800000005"],
  ]
  const tables = [{ sheet: "代表", rows }]
  const plan = planOf(tables)
  expect(plan.create.map(({ values }) => values.groupName.slice(0, 2))).toEqual([
    "城关",
    "城关",
    "城关",
    "东山",
    "东山",
  ])
  expect(plan.assumed).toMatchObject([{ code: "blank_above", answer: "above", count: 3 }])
})

test("a delegation on a line of its own stands above its members", () => {
  const rows = [
    ["序号", "姓名", "单位及职务"],
    ["一、城关镇代表团（2人）"],
    ["1", "甲一", "某局局长"],
    ["2", "乙二", "教师"],
    ["二、东山镇代表团（1人）"],
    ["3", "丙三", "医生"],
    ["合计", "3人"],
    ["填表人：王小明"],
  ]
  const tables = [{ sheet: "代表", rows }]
  const plan = planOf(tables)
  expect(plan.create.map(({ values }) => `${values.name} ${values.groupName}`)).toEqual([
    "甲一 城关镇代表团",
    "乙二 城关镇代表团",
    "丙三 东山镇代表团",
  ])
  expect(plan.rows.filter(({ status }) => status === "skipped").map(({ row }) => row)).toEqual([2, 5, 7, 8])
})

test("无 and — mean that there is nothing", () => {
  const rows = [
    ["姓名", "性别", "手机", "邮箱", "职务", "主席团排序"],
    ["甲一", "—", "无", "无", "/", "-"],
  ]
  const tables = [{ sheet: "代表", rows }]
  const [made] = planOf(tables).create
  expect(made?.values).toMatchObject({ sex: null, phone: "", email: "", post: "", rank: null })
})

test("a name with a post, several names, and a number that is no category", () => {
  const rows = [
    ["姓名", "身份证号", "手机"],
    ["张三 局长", "330102198001011234", "13800000001"],
    ["李小红 女士", "330102198001011235", "13800000002"],
    ["王五、赵六", "330102198001011236", "13800000003"],
  ]
  const tables = [{ sheet: "代表", rows }]
  const plan = planOf(tables)
  expect(plan.create.map(({ values: { name, post, sex } }) => [name, post, sex])).toEqual([
    ["张三", "局长", null],
    ["李小红", "", "FEMALE"],
  ])
  expect(plan.rows.find(({ row }) => row === 4)?.problems.map(({ code }) => code)).toContain("several_names")
})

/** Each person of a sheet as name, group and phone, and each row left out with its reason. */
function listOf(sheet: string, ...rows: (string | null)[][]): string[] {
  const tables = [{ sheet, rows }]
  const plan = planOf(tables)
  const people = plan.create.map(({ values: { name, groupName, phone } }) => [name, groupName, phone].join(" ").trim())
  const left = plan.rows.filter(({ status }) => status === "error")
  return [...people, ...left.map(({ row, problems }) => `${row} ${problems[0]?.code}`)]
}

test.each<[string, string[][], string[]]>([
  [
    "姓 and 名",
    [
      ["姓", "名", "移动电话"],
      ["张", "伟", "13800000001"],
      ["欧阳", "明月", ""],
    ],
    ["张伟  13800000001", "欧阳明月"],
  ],
  [
    "first and last name",
    [
      ["First name", "Last name"],
      ["Wei", "Zhang"],
      ["Na", ""],
    ],
    ["Wei Zhang", "Na"],
  ],
  [
    "also a whole name",
    [
      ["Full name", "First name", "Last name"],
      ["Wei Zhang", "Wei", "Zhang"],
    ],
    ["Wei Zhang"],
  ],
])("a name in two columns: %s", (_, rows, expected) => expect(listOf("Sheet1", ...rows)).toEqual(expected))

test("a seat that nobody has yet is nobody", () => {
  const rows = ["张伟", "待定", "空缺", "（暂缺）", "待补"].map((name) => [name, "城关镇"])
  expect(listOf("代表", ["姓名", "单位"], ...rows)).toEqual(["张伟", ...[3, 4, 5, 6].map((row) => `${row} empty_name`)])
})

test("a sheet named after a delegation holds its members, and that is said", () => {
  const tables = ["城关镇代表团", "Sheet2"].map((sheet) => ({ sheet, rows: [["姓名"], [`${sheet[0]}伟`]] }))
  const plan = planOf(tables)
  expect(plan.create.map(({ values }) => values.groupName)).toEqual(["城关镇代表团", ""])
  expect(plan.assumed).toMatchObject([{ code: "given", data: { value: "城关镇代表团" }, count: 1 }])
})

test("marks around a phone number are none of it", () => {
  const phones = ["13800000001，", "：13800000002", "13800000003、", "T:13800000004", "13800000005;"]
  const rows = phones.map((phone, index) => [`王${"一二三四五"[index]}`, phone])
  expect(listOf("代表", ["姓名", "手机"], ...rows).map((one) => one.slice(-11))).toEqual(
    [1, 2, 3, 4, 5].map((last) => `1380000000${last}`),
  )
})

/** The people of a sheet as "张伟 DEPUTY halal", with what is said about them and about the file. */
function answersIn(rows: (string | number)[][]): { people: string[]; told: string[]; kept: string[] } {
  const tables = [{ sheet: "Sheet1", rows }]
  const plan = planOf(tables)
  return {
    people: plan.create.map(({ values: { name, category, diet } }) => [name, category, diet].filter(Boolean).join(" ")),
    told: codesOf(plan).map(([row, code]) => `${row} ${code}`),
    kept: plan.create[0].keptColumns?.map(({ heading }) => heading) ?? [],
  }
}

test.each<[string, (string | number)[][], ReturnType<typeof answersIn>]>([
  [
    "问卷星",
    [
      ["序号", "提交答卷时间", "来自IP", "1、您的姓名：", "2、手机号码", "3、饮食禁忌（多选）", "4、是否需要住宿"],
      [1, "2026/2/20 10:00", "1.2.3.4", "张伟", "13800138000", "清真┋不吃辣", "是"],
      [2, "2026/2/20 10:01", "1.2.3.4", "李娜", "13800138001", "无", "否"],
      [3, "2026/2/20 10:02", "1.2.3.4", "王芳", "13800138002", "海鲜过敏", "否"],
    ],
    {
      people: ["张伟 DEPUTY halal", "李娜 DEPUTY", "王芳 DEPUTY 海鲜过敏"],
      told: ["2 diet_unread"],
      kept: ["提交答卷时间", "来自IP", "4、是否需要住宿"],
    },
  ],
  [
    "a second row of headings whose columns are not known",
    [
      ["序号", "姓名", "住宿安排", ""],
      ["", "", "房号", "入住日期"],
      [1, "张伟", "301", "3月5日"],
      [2, "李娜", "302", "3月5日"],
    ],
    { people: ["张伟 DEPUTY", "李娜 DEPUTY"], told: [], kept: ["住宿安排/房号", "住宿安排/入住日期"] },
  ],
  [
    "金山表单: the kind of participant is no name",
    [
      ["提交时间", "填写人", "1.姓名*", "2.手机号*", "3.参会人员类型"],
      ["2026", "小王", "张伟", "13800138000", "列席人员"],
    ],
    { people: ["张伟 OBSERVER"], told: [], kept: ["提交时间", "填写人"] },
  ],
  [
    "remarks behind names, a bad phone, family names first",
    [
      ["姓名", "手机"],
      ["张伟（请假）", "13800138000"],
      ["李娜", "1380"],
      ["McDonald, Ronald", ""],
    ],
    {
      people: ["张伟 DEPUTY", "李娜 DEPUTY", "Ronald McDonald DEPUTY"],
      told: ["2 marked_away", "2 part_kept", "3 phone_short"],
      kept: ["姓名附注"],
    },
  ],
])("%s", (_, rows, expected) => expect(answersIn(rows)).toEqual(expected))

test("a phone that cannot be read does not replace the known one", () => {
  const tables = [
    {
      sheet: "Sheet1",
      rows: [
        ["姓名", "手机"],
        ["张伟", "1380"],
      ],
    },
  ]
  const before = carriedOut(planOf([sheetOf("姓名|手机\n张伟|13800138000")]))
  expect(planOf(tables, before)).toMatchObject({ update: [], unchanged: 1 })
})

test.each<[string, unknown[]]>([
  [
    "directory-unit-rows.xlsx",
    [
      ["郝守仁", "县水利局", "13900001111", []],
      ["邵德昌", "县财政局", "13900003333", []],
    ],
  ],
  ["directory-columns.csv", [["郝守仁", "", "13900001111", ["8800111"]]]],
  [
    "directory-phones.csv",
    [
      ["郝守仁", "县水利局", "13900001111", ["661111"]],
      ["邵德昌", "县财政局", "13900003333", ["8800333"]],
    ],
  ],
])("%s is read without a question, for the directory and for an event", async (name, people) => {
  const tables = await tablesOf(name, readFileSync(`tests/fixtures/ledgers/${name}`))
  const { writes, open } = readPhoneList(tables)
  expect([open, writes.map(({ values, phones }) => [values.name, values.unit, values.phone, phones])]).toEqual([
    [],
    people,
  ])
  const ofEvent = planOf(tables).create.map(({ values, keptColumns }) => [
    values.name,
    values.unit,
    values.phone,
    (keptColumns ?? []).map(({ text }) => text),
  ])
  expect(ofEvent).toEqual(people)
})

test.each<[string, string, string[]]>([
  ["a heading that only ends like one", "姓名|纳税人身份\n张伟|一般纳税人", ["张伟 DEPUTY 纳税人身份"]],
  [
    "lesser headings beside the usual ones",
    "姓名|单位|部门|职务|职称\n张伟|县医院|内科|院长|主任医师",
    ["张伟 DEPUTY 县医院 部门 职称"],
  ],
  ["work groups beside delegations", "姓名|代表团|工作组\n张伟|城关镇代表团|会务组", ["张伟 DEPUTY 工作组"]],
  ["a lesser heading alone", "姓名|部门\n张伟|内科", ["张伟 DEPUTY 内科"]],
  ["a total, and somebody who has died", "姓名|备注\n张伟|\n李娜|已故\n合  计|2人", ["张伟 DEPUTY"]],
  [
    "units below a category",
    "姓名|职务\n张伟|\n列席人员\n县财政局\n李娜|局长",
    ["张伟 DEPUTY", "李娜 OBSERVER 县财政局"],
  ],
  ["an age without a heading", "张伟|男|45\n李娜|女|38", ["张伟 DEPUTY C", "李娜 DEPUTY C"]],
])("%s", (_, text, people) => {
  const { create, open } = planOf([sheetOf(text)])
  const words = create.map(({ values: { name, category, unit }, keptColumns }) => [
    name,
    category,
    unit,
    ...(keptColumns ?? []).map(({ heading }) => heading),
  ])
  expect([open, words.map((each) => each.filter(Boolean).join(" "))]).toEqual([[], people])
})

test("the category of a sheet that names none can be chosen", () => {
  const tables = [sheetOf("姓名\n张伟")]
  const [{ key }] = planOf(tables).preview.questions
  expect(planOf(tables, undefined, { [key]: "OBSERVER" }).create[0].values.category).toBe("OBSERVER")
})
