import { PEOPLE_FIELDS } from "@/lib/core/people/rules/import/fields"
import type { FieldSpec } from "@/lib/kernel/sheets/sheet"

/** The columns that the import of people reads. */
export const PERSON_COLUMNS = ["listNumber", "name", "sex", "phone", "unit", "post"] as const

/** A name or a phone under one of these headings is somebody else's. */
const OF_OTHERS = ["配偶", "老伴", "家属", "亲属", "子女", "联系人", "已故", "逝者"]
const FURTHER: Readonly<Record<string, readonly string[]>> = {
  name: ["遗属姓名", "老干部姓名", "老干部"],
  phone: ["本人电话", "住宅电话", "家庭电话"],
  unit: ["原单位", "原工作单位"],
  post: ["原职务", "原任职务", "退休前职务", "离退休前职务", "原单位及职务", "Former post"],
}

const OWN_COLUMNS = [
  { key: "standing", synonyms: ["类别", "人员类别", "身份", "类型", "Kind"], unless: ["身份证", "证件"] },
  {
    key: "bornOn",
    synonyms: ["出生年月", "出生日期", "出生时间", "生日", "出生", "Born", "Date of birth"],
    unless: [...OF_OTHERS, "出生地"],
  },
  {
    key: "address",
    synonyms: ["住址", "家庭住址", "现住址", "居住地址", "家庭地址", "地址", "居住地", "Address"],
    unless: ["邮箱", "户籍"],
  },
  { key: "area", synonyms: ["片区", "上车点", "上车地点", "所在社区", "Area"] },
  {
    key: "spouse",
    synonyms: ["配偶", "配偶姓名", "老伴", "老伴姓名", "已故老干部", "已故老干部姓名", "逝者姓名", "Spouse"],
    unless: ["电话", "手机", "健康"],
  },
  {
    key: "household",
    synonyms: ["家庭情况", "同住人", "居住情况", "联系人", "紧急联系人", "家属", "子女", "Household"],
    unless: ["电话", "手机"],
  },
  {
    key: "familyPhone",
    synonyms: [
      "家属电话",
      "联系人电话",
      "紧急联系电话",
      "紧急联系人电话",
      "子女电话",
      "配偶电话",
      "家属联系电话",
      "家属联系方式",
      "Family phone",
    ],
  },
  { key: "wishes", synonyms: ["上门须知", "注意事项", "个人意愿", "意愿", "Wishes"], unless: ["健康", "用药", "病"] },
  { key: "bring", synonyms: ["需带物品", "携带物品", "慰问品", "What to bring"] },
  { key: "papers", synonyms: ["订阅报刊", "报刊", "报纸", "Newspapers"] },
  {
    key: "health",
    synonyms: ["健康情况", "健康状况", "身体状况", "身体情况", "病史", "病情", "疾病", "健康", "用药", "Health"],
  },
  {
    key: "died",
    synonyms: ["去世日期", "去世时间", "逝世日期", "死亡时间", "死亡日期", "Died"],
    unless: ["老干部", "配偶"],
  },
  { key: "remark", synonyms: ["备注", "说明", "状态", "Remarks"], unless: ["健康", "身体", "用药", "病"] },
] as const

export type OwnColumn = (typeof OWN_COLUMNS)[number]["key"]

/** The possible columns of a list of veterans, in display order. */
export const VETERAN_COLUMNS: readonly (FieldSpec & { key: OwnColumn | (typeof PERSON_COLUMNS)[number] })[] = [
  ...PERSON_COLUMNS.map((key) => {
    const { synonyms = [], unless = [] } = PEOPLE_FIELDS.find((field) => field.key === key) ?? {}
    const own = synonyms.filter((word) => !OF_OTHERS.includes(word))
    return {
      key,
      required: key === "name",
      synonyms: [...own, ...(FURTHER[key] ?? [])],
      unless: [...unless, ...OF_OTHERS],
    }
  }),
  ...OWN_COLUMNS,
]
