import { isCompoundSurname } from "@/lib/core/names/rules/common-surnames"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { singleGaps } from "@/lib/kernel/gaps"
import { partsOutsideBrackets } from "@/lib/kernel/outside-brackets"
import { wordsOf } from "@/lib/kernel/words"
import { kindOfWord } from "./words"

/** What parts the names of a cell, and the numbers beside them. */
export const MARKS = "、,，;；/\n"

/** 何立秋 丁　香 are two people; 阿依古丽 买买提 and 欧阳 修文 are one each. */
function betweenSpaces(text: string): string[] {
  const words = wordsOf(text)
  const names = words.filter((word) => kindOfWord(word) === "name").length
  const all = words.every((word) => ["name", "perhaps", "either"].includes(kindOfWord(word)))
  return all && names > 1 && !isCompoundSurname(words[0] ?? "") ? words : [text]
}

/** The names in a cell. A line break inside a name, or before its remark, parts nobody. */
export function namesIn(text: string): string[] {
  if (!/[\s、,，;；/]/u.test(text) || !/\p{Script=Han}/u.test(text)) return [text]
  // The stroke of a closing tag parts nobody: markup is refused as such.
  if (/[<>＜＞]/u.test(text)) return [text]
  const parts = partsOutsideBrackets(singleGaps(text).replace(/\s(?=[(（])/gu, ""), MARKS).flatMap(betweenSpaces)
  return parts.every((part) => splitAnnotation(part).name.length > 1) ? parts : [text]
}
