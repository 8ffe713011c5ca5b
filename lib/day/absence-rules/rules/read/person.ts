import { normaliseName, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { partsOutsideBrackets } from "@/lib/kernel/outside-brackets"
import { type Cell, type FieldSpec, isFormula, saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import type { PersonTraits } from "../../schema/record"

/** The columns that say who somebody is, in a list and in a grid. */
export const PERSON_FIELDS: readonly FieldSpec[] = [
  {
    key: "name",
    required: true,
    synonyms: ["姓名", "代表姓名", "委员姓名", "名字", "人员", "组成人员", "name", "person"],
    unless: ["缺席", "请假", "未到", "类别", "类型", "批准", "表"],
  },
  { key: "unit", synonyms: ["单位", "工作单位", "选举单位", "unit"] },
  { key: "group", synonyms: ["代表团", "所在代表团", "delegation"], unless: ["会议", "审议", "讨论", "活动"] },
  { key: "sex", synonyms: ["性别", "sex"] },
  { key: "number", synonyms: ["代表证号", "代表编号", "工号"] },
]

/** A running number says nothing, so it is not named among the columns that were not used. */
export const isRunningNumber = (heading: string): boolean => /^(?:序\s*号?|no\.?|#)$/i.test(heading.trim())

/** The text of a cell; "" for 无 and a dash. */
export const statedIn = (cell: Cell | undefined): string => (saysNone(textOf(cell)) ? "" : textOf(cell).trim())

export const traitsIn = (cells: Readonly<Record<string, Cell | undefined>>): PersonTraits => ({
  unit: statedIn(cells.unit),
  group: statedIn(cells.group),
  sex: statedIn(cells.sex),
  number: statedIn(cells.number),
})

/** The names in a cell: 何立秋、罗小雪 are two, and so are 何立秋 罗小雪. 张　三 and 阿依古丽 买买提 are one. */
export function namesIn(cell: Cell | undefined): string[] {
  if (isFormula(cell)) return []
  const whole = normaliseName(statedIn(cell))
  const text = /^\P{Script=Han}*$/u.test(whole) || /^\p{Script=Han}{2,4}$/u.test(whole) ? whole : statedIn(cell)
  const parts = /\p{Script=Han}/u.test(text) ? partsOutsideBrackets(text, "、，,；;") : [text]
  return parts
    .map(normaliseName)
    .flatMap((name) => {
      const spaced = partsOutsideBrackets(name, " ")
      return spaced.every((part) => /^\p{Script=Han}{2,3}$/u.test(splitAnnotation(part).name)) ? spaced : [name]
    })
    .filter((name) => name !== "")
}
