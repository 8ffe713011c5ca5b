import { readFileSync } from "node:fs"
import { describe, expect, test } from "vitest"
import { KEYS } from "@/lib/core/imports/schema/preview"
import { carriedOut, codesOf, type ImportPlan, planOf, sheetOf, tablesOf } from "./sample"

const fixture = (name: string): string => readFileSync(`tests/fixtures/sheets/${name}`, "utf8")
const pasted = (text: string) => tablesOf("粘贴的内容.txt", Buffer.from(text))

const SHOWN = ["sex", "ethnicity", "groupName", "duty", "unit", "post", "phone", "remark"] as const

/** Each person as "何立秋 unit=城关镇", then each warning and error as "3 unsure_name". */
const told = (plan: ImportPlan): string[] => [
  ...plan.create.map(({ values }) =>
    [
      values.name,
      ...SHOWN.filter((field) => values[field]).map((field) => `${field}=${values[field]}`),
      ...(values.category === "DEPUTY" ? [] : [values.category]),
    ].join(" "),
  ),
  ...codesOf(plan)
    .filter(([, , severity]) => severity !== "note")
    .map(([row, code]) => `${row} ${code}`),
  ...plan.open.map(({ code }) => `asks ${code}`),
]

describe("names without headings", () => {
  test.each<[string, string, string[]]>([
    ["a sign-up chain of WeChat", fixture("name-list.txt"), ["何立秋 unit=城关镇", "罗小雪 unit=东山镇"]],
    [
      "its example is nobody, and a leave is marked",
      "#接龙\n请填写姓名，单位，电话\n例 张三 某某镇\n\n1. 何立秋13800001111\n2. 东山镇罗小雪\n3. 丁香 请假",
      ["何立秋 phone=13800001111", "罗小雪 unit=东山镇", "丁香", "7 marked_away"],
    ],
    ["one in each line", "何立秋\n丁　香\n欧阳修文", ["何立秋", "丁香", "欧阳修文"]],
    ["joined by marks", "何立秋、罗小雪（女，回族），丁香。", ["何立秋", "罗小雪 sex=FEMALE ethnicity=回族", "丁香"]],
    [
      "joined by spaces",
      "何立秋  丁　香（女）  王　伟 阿依古丽·买买提",
      ["何立秋", "丁香 sex=FEMALE", "王伟", "阿依古丽·买买提"],
    ],
    ["in Latin letters", "Ann Lee, Bo Chen\nJohn Smith", ["Ann Lee", "Bo Chen", "John Smith"]],
    [
      "a published list",
      "县第十八届人民代表大会代表名单\n（按姓氏笔画为序）\n一、城关镇代表团（3名）\n团　长：何立秋\n丁　香　马文远\n东山镇（1名）\n罗小雪\n列席人员\n高远",
      [
        "何立秋 groupName=城关镇代表团 duty=团长",
        "丁香 groupName=城关镇代表团",
        "马文远 groupName=城关镇代表团",
        "罗小雪 groupName=东山镇",
        "高远 OBSERVER",
      ],
    ],
    [
      "a group or unit before its people",
      "城关镇代表团：何立秋、丁香\n财政局 罗小雪 马文远",
      [
        "何立秋 groupName=城关镇代表团",
        "丁香 groupName=城关镇代表团",
        "罗小雪 groupName=城关镇代表团 unit=财政局",
        "马文远 groupName=城关镇代表团 unit=财政局",
      ],
    ],
    [
      "details in any order",
      "1、何立秋，男，财政局局长，13800001111\n2、罗小雪 13800002222 马山镇",
      ["何立秋 sex=MALE post=财政局局长 phone=13800001111", "罗小雪 unit=马山镇 phone=13800002222"],
    ],
    ["a word that may be no name is marked", "何立秋、扎西顿珠、丁香", ["何立秋", "扎西顿珠", "丁香", "1 unsure_name"]],
    [
      "a line without a name is named",
      "1. 何立秋\n2. 我们单位下午再报\n3. 丁香",
      ["何立秋", "丁香", "2 line_without_name"],
    ],
    ["numbered lines below one heading", "参会人员：\n1. 何立秋 城关镇\n2. 丁香", ["何立秋 unit=城关镇", "丁香"]],
    [
      "columns copied without their headings",
      "1\t何立秋\t男\t城关镇代表团\t镇长\t13800001111\n2\t罗小雪\t女\t城关镇代表团\t\t",
      [
        "何立秋 sex=MALE groupName=城关镇代表团 post=镇长 phone=13800001111",
        "罗小雪 sex=FEMALE groupName=城关镇代表团",
      ],
    ],
    ["cells full of names", "何立秋\t罗小雪\n丁香\t马文远", ["何立秋", "罗小雪", "丁香", "马文远"]],
    ["a text that is no list", "会议安排\n请各单位于周五前报送材料，逾期不候。\n谢谢", ["asks needed"]],
  ])("%s", async (_, text, expected) => {
    expect(told(planOf(await pasted(text)))).toEqual(expected)
  })

  test("a heading that counts otherwise than was read is named", async () => {
    const tables = await pasted("城关镇代表团（3人）\n何立秋 丁香")
    expect(planOf(tables).preview.notes.slice(0, 2)).toEqual([
      { code: "read_by_content", data: { sheet: "粘贴的内容", count: 2 } },
      { code: "count_differs", data: { group: "城关镇代表团", stated: 3, count: 2 } },
    ])
  })

  test("each person of a line has a key", async () => {
    const tables = await pasted("何立秋、罗小雪")
    const plan = planOf(tables)
    expect(told(plan)).toEqual(["何立秋", "罗小雪"])
    expect(new Set(plan.rows.map(KEYS.row)).size).toBe(2)
  })

  test("the preview has a column for everything that was read", async () => {
    const tables = await pasted("城关镇代表团\n何立秋 财政局 局长 13800001111\n丁香 教师")
    const shown = planOf(tables).preview.tables[0].columns.map(({ use }) => use)
    expect([...shown].sort()).toEqual(["groupName", "name", "phone", "post", "unit"])
  })

  test("a town before a colon is the delegation that the event has of that name", async () => {
    const before = carriedOut(planOf([sheetOf("代表", ["姓名", "代表团"], ["马文远", "城关镇代表团"])]))
    const tables = await pasted("城关镇：何立秋、丁香（女）\n财政局：罗小雪\n列席人员\n城关镇：高远")
    expect(told(planOf(tables, before))).toEqual([
      "何立秋 groupName=城关镇代表团",
      "丁香 sex=FEMALE groupName=城关镇代表团",
      "罗小雪 unit=财政局",
      "高远 unit=城关镇 OBSERVER",
    ])
  })

  test("new people are numbered after those who are listed", async () => {
    const before = carriedOut(planOf([sheetOf("代表", ["序号", "姓名"], [7, "何立秋"])]))
    const plan = planOf(await pasted("丁香、何立秋、罗小雪"), before)
    expect(plan.create.map(({ listNumber }) => listNumber)).toEqual([8, 9])
  })

  test("bare names clear nothing of those who are listed, and keep their numbers", async () => {
    const before = carriedOut(
      planOf([sheetOf("代表", ["序号", "姓名", "职务"], [7, "何立秋", "镇长"], [8, "丁香", "教师"])]),
    )
    const plan = planOf(await pasted("何立秋\n丁香 校长"), before)
    expect(plan.update.map(({ changes }) => changes)).toEqual([[{ field: "post", from: "教师", to: "校长" }]])
    expect(plan.renumber).toEqual([])
  })
})

describe("lists with headings", () => {
  const inTown = (name: string): string => `${name} groupName=城关镇代表团`
  test.each<[string, string, string[]]>([
    [
      "several names in a cell",
      fixture("names-in-cell.csv"),
      [...["何立秋", "罗小雪", "丁香"].map(inTown), "马文远 groupName=东山镇代表团"],
    ],
    [
      "parted by spaces or lines",
      '单位,姓名\n财政局,何立秋 丁　香\n教育局,"罗小雪（女）\n马文远"\n民宗局,阿依古丽 买买提\n民宗局,欧阳 修文',
      [
        ...["何立秋 unit=财政局", "丁香 unit=财政局", "罗小雪 sex=FEMALE unit=教育局", "马文远 unit=教育局"],
        ...["阿依古丽 买买提 unit=民宗局", "欧阳修文 unit=民宗局"],
      ],
    ],
    [
      "with as many phones",
      "姓名,手机\n何立秋、丁香,13800001111、13800002222",
      ["何立秋 phone=13800001111", "丁香 phone=13800002222"],
    ],
    ["but not at the stroke of a tag", "姓名,性别\n<b>金大友</b>,男", ["2 markup_name"]],
    ["with one phone, which is nobody's for sure", "姓名,手机\n何立秋 丁香,13800001111", ["2 several_names"]],
    ["below a single heading, with commas", "姓名\n何立秋，丁香\n罗小雪", ["何立秋", "丁香", "罗小雪"]],
    [
      "the head of a delegation in brackets",
      "姓名,职务,备注\n何立秋,街道办主任（团长）,\n丁香（副团长）,教师（特级）,\n罗小雪,镇长、代表团副团长,\n马文远,某部团长,\n高远,医生,团长",
      [
        ...["何立秋 duty=团长 post=街道办主任", "丁香 duty=副团长 post=教师（特级）", "罗小雪 duty=副团长 post=镇长"],
        ...["马文远 post=某部团长", "高远 duty=团长 post=医生 remark=团长"],
      ],
    ],
    [
      "a group above the headings, and another category below",
      "城关镇代表团（2人）\n姓名,职务\n何立秋,\n丁香,\n列席人员（1人）\n姓名,职务\n高远,",
      [inTown("何立秋"), inTown("丁香"), "高远 OBSERVER"],
    ],
    [
      "a delegation beside its first member, and one with 同上",
      "代表团,姓名\n城关镇代表团,何立秋\n,丁香\n,罗小雪\n东山镇,马文远\n同上,高远",
      [...["何立秋", "丁香", "罗小雪"].map(inTown), "马文远 groupName=东山镇", "高远 groupName=东山镇"],
    ],
    [
      "a blank delegation that may be a merged cell is asked about",
      "代表团,姓名\n城关镇代表团,何立秋\n,丁香\n东山镇,马文远",
      [inTown("何立秋"), "马文远 groupName=东山镇", "asks blank_above"],
    ],
    [
      "observers below a merged delegation have none",
      "代表团,姓名,类别\n城关镇代表团,何立秋,代表\n,丁香,代表\n,罗小雪,代表\n,高远,列席",
      [...["何立秋", "丁香", "罗小雪"].map(inTown), "高远 OBSERVER"],
    ],
    [
      "blanks below a delegation that stands in every row are not filled unasked",
      "代表团,姓名\n城关镇代表团,何立秋\n城关镇代表团,丁香\n,罗小雪\n,高远",
      [inTown("何立秋"), inTown("丁香"), "asks blank_above"],
    ],
    [
      "two blocks with the same columns",
      "序号,姓名,单位及职务,序号,姓名,单位及职务\n1,何立秋,镇长,3,丁香,教师\n2,罗小雪,校长,4,马文远,医生",
      ["何立秋 post=镇长", "罗小雪 post=校长", "丁香 post=教师", "马文远 post=医生"],
    ],
    [
      "two blocks with columns of their own",
      "姓名,性别,单位,姓名,单位,手机\n何立秋,男,财政局,丁香,教育局,13800002222",
      ["何立秋 sex=MALE unit=财政局", "丁香 unit=教育局 phone=13800002222"],
    ],
  ])("%s", async (_, text, expected) => {
    expect(told(planOf(await pasted(text)))).toEqual(expected)
  })
})

describe("the same file again, after a correction by hand", () => {
  const tables = [sheetOf("代表", ["序号", "姓名", "单位", "职务"], [1, "何立秋", "财正局", "局长"])]
  const imported = carriedOut(planOf(tables))

  test.each([{ unit: "财政局", post: "副局长" }, { name: "何丽秋" }])("finds the person and keeps %j", (corrected) => {
    const plan = planOf(tables, { ...imported, existing: imported.existing.map((one) => ({ ...one, ...corrected })) })
    expect(plan.rows.map(({ status }) => status)).toEqual(["unchanged"])
    expect(plan.assumed.filter(({ code }) => code === "by_hand")).toMatchObject([
      { count: Object.keys(corrected).length },
    ])
  })

  test("asks when only the name and the number are the same", () => {
    const plan = planOf([sheetOf("代表", ["序号", "姓名", "单位"], [1, "何立秋", "教育局"])], imported)
    expect(plan.open).toMatchObject([{ code: "listed_person", rows: [2] }])
  })
})
