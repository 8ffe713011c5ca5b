import { isCompoundSurname } from "@/lib/core/names/rules/common-surnames"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { singleGaps } from "@/lib/kernel/gaps"
import { partsOutsideBrackets } from "@/lib/kernel/outside-brackets"
import type { CellProblem } from "@/lib/kernel/sheets/import"
import { isBlank, textOf } from "@/lib/kernel/sheets/sheet"
import { wordsOf } from "@/lib/kernel/words"
import type { PersonRecord } from "./sheet-people"
import { kindOfWord } from "./words"

const MARKS = "、,，;；/\n"
/** These cannot hold for several people at once. */
const PERSONAL = ["sex", "phone", "email", "rank", "givenName"]
/** These hold for all, unless they have a line for each. */
const BY_LINE = ["unit", "post", "unitAndPost", "duty", "ethnicity"]

/** 何立秋 丁　香 are two people; 阿依古丽 买买提 and 欧阳 修文 are one each. */
function betweenSpaces(text: string): string[] {
  const words = wordsOf(text)
  const names = words.filter((word) => kindOfWord(word) === "name").length
  const all = words.every((word) => ["name", "perhaps", "either"].includes(kindOfWord(word)))
  return all && names > 1 && !isCompoundSurname(words[0] ?? "") ? words : [text]
}

/** A line break inside a name, or before its remark, parts nobody. */
function namesIn(text: string): string[] {
  if (!/[\s、,，;；/]/u.test(text) || !/\p{Script=Han}/u.test(text)) return [text]
  // The stroke of a closing tag parts nobody: markup is refused as such.
  if (/[<>＜＞]/u.test(text)) return [text]
  const parts = partsOutsideBrackets(singleGaps(text).replace(/\s(?=[(（])/gu, ""), MARKS).flatMap(betweenSpaces)
  return parts.every((part) => splitAnnotation(part).name.length > 1) ? parts : [text]
}

/**
 * A record for each name of a cell that has several. A phone or a sex beside them must stand once for each, or the row is an
 * error, because nobody can tell whose it is.
 */
export function eachName(record: PersonRecord): PersonRecord[] {
  const { cells } = record
  const names = typeof cells.name === "string" ? namesIn(cells.name.trim()) : []
  if (names.length < 2) return [record]
  const personal = PERSONAL.filter((field) => !isBlank(cells[field])).map(
    (field) => [field, partsOutsideBrackets(textOf(cells[field]), `${MARKS} `)] as const,
  )
  const isName = (name: string): boolean =>
    !["post", "unit", "phone", "sex", "away", "groupName"].includes(kindOfWord(name))
  if (personal.some(([, values]) => values.length !== names.length) || !names.every(isName))
    return [{ ...record, problems: [{ field: "name", code: "several_names", severity: "error" }] }]
  const byLine = BY_LINE.map((field) => [field, partsOutsideBrackets(textOf(cells[field]), "\n")] as const).filter(
    ([, values]) => values.length === names.length,
  )
  return names.map((name, part) => {
    const own = Object.fromEntries([...personal, ...byLine].map(([field, values]) => [field, values[part] ?? null]))
    const problems: CellProblem[] = [
      kindOfWord(name) === "name"
        ? { field: "name", code: "one_of_several", severity: "note", data: { count: names.length } }
        : { field: "name", code: "unsure_name", severity: "warning", data: { value: name.slice(0, 60) } },
    ]
    return { ...record, ...(part > 0 ? { part } : {}), cells: { ...cells, listNumber: null, ...own, name }, problems }
  })
}
