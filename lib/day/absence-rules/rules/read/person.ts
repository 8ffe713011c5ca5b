import { normaliseName, splitAnnotation } from "@/lib/core/names/rules/normalise"
import { partsOutsideBrackets } from "@/lib/kernel/outside-brackets"
import { type Cell, isFormula, saysNone, textOf } from "@/lib/kernel/sheets/sheet"

/** The headings of the columns that tell namesakes apart, in a list and in a grid. */
export const TRAIT_HEADINGS = {
  unit: "单位|工作单位|选举单位|所在单位|所属单位|单位名称|单位及职务|工作单位及职务|单位职务|Unit",
  group: "代表团|所在代表团|所属代表团|代表团名称|Delegation",
  sex: "性别|Sex",
  number: "代表证号|代表编号|代表证编号|代表证号码|工号|Deputy number",
} as const

/** The text of a cell; "" for 无 and a dash. */
export const statedIn = (cell: Cell | undefined): string => (saysNone(textOf(cell)) ? "" : textOf(cell).trim())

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
