import { splitNames } from "./names"

/** What stands before a name in a byline: 城关镇代表团, 县人大代表. */
const ROLE = /^\p{sc=Han}{0,20}(?:代表团|代表小组|人大代表)|^代表/u
const AFTER_NAME = /(?:代表)?(?:等\d{0,3}[名位人]?(?:代表)?)?$/u
const NAME =
  /^(?:\p{sc=Han}{2,3}|(?:欧阳|司马|上官|诸葛|皇甫|令狐|司徒)\p{sc=Han}{2}|\p{sc=Han}{2,6}[·•]\p{sc=Han}{1,6})$/u
/** Short lines of a text that are nobody's name. */
const NO_NAME =
  /^(?:前言|引言|序言|概述|摘要|导语|缘由|起因|原因|谢谢|此致|敬礼|附件|以上|草案|初稿|修改稿)$|[局镇乡县区市委办]$/u
const DAY_LINE = /^[（(]?[\d〇○零一二三四五六七八九]{4} ?[年./-][\d一二三四五六七八九十年月日./\s-]{1,14}[）)]?$/u

/** The names of a byline such as 城关镇代表团 王伟 李龚. Empty for a line that only gives a role, and null for any other. */
export function namesInByline(line: string): string[] | null {
  if (line.length > 120) return null
  const words = splitNames(line.replace(/^[（(](.*)[）)]$/u, "$1").replace(/(代表团|人大代表)[:：]/gu, "$1 "))
  const names = words
    .map((word) =>
      word
        .replace(/[（(].*$/u, "")
        .replace(ROLE, "")
        .replace(ROLE, "")
        .replace(AFTER_NAME, ""),
    )
    .map((name, at) => ({ name, remark: /[（(].*$/u.exec(words[at] ?? "")?.[0] ?? "" }))
    .filter(({ name }) => name !== "")
  const isByline = words.length > 0 && names.every(({ name }) => NAME.test(name) && !NO_NAME.test(name))
  return isByline ? names.map(({ name, remark }) => name + remark) : null
}

/**
 * The lines that say who brings an item without a label, by their places: just below the title, or else at the end with a role or above a
 * day. The line of such a day has no names.
 */
export function bylinesIn(lines: readonly string[], titleAt: number): Map<number, string[]> {
  const runFrom = (first: number, step: number): [number, string[]][] => {
    const run: [number, string[]][] = []
    for (let at = first; at > titleAt && run.length < 4; at += step) {
      const line = lines[at] ?? ""
      const names = DAY_LINE.test(line) ? [] : namesInByline(line)
      if (!names) break
      run.push([at, names])
    }
    return run.some(([, names]) => names.length > 0) ? run : []
  }
  const below = titleAt < 0 ? [] : runFrom(titleAt + 1, 1)
  const last = runFrom(lines.length - 1, -1).reverse()
  const isSigned = last.some(([at]) => DAY_LINE.test(lines[at] ?? "") || lines[at]?.includes("代表"))
  return new Map(below.length > 0 ? below : isSigned ? last : [])
}
