import { kindOfWord } from "@/lib/core/people/rules/import/words"
import type { Range } from "../../schema/paste"
import type { Lookup } from "./lookup"
import { hasWords, textAt, trimRange } from "./marks"
import { endsAsAsk } from "./unit-phrase"

/** `before`: the mark or conjunction that leads to it; "" at the start of a line. `after`: the marks that follow. */
export type Phrase = Range & { readonly before: string; readonly after: string }

/** A longer phrase is prose: it names no unit or person, and stays unused. */
export const LONGEST_PHRASE = 200

const MARK =
  /[、，,；;。：:\t/]|\.(?=\s|$)(?<!\b(?:\p{Lu}|Dr|Mrs?|Ms|St|Prof)\.)|(?<=[\p{sc=Han}）)])\s+(?=\p{sc=Han})/uy
const CONJUNCTION = /以及|及其|[及和与]| and | & /gu

/** 有关部门（甲局、乙局）负责人 lists its units in brackets, which then only divide phrases. */
const LIST_IN_BRACKETS =
  /(?<=部门|单位|领导|成员|人员)[(（]((?![^()（）]{0,400}(?:由|通知|除|含))[^()（）]{1,200}、[^()（）]{1,400})[)）]/gu

function cutAtMarks(written: string, start: number): Phrase[] {
  const line = written.replace(LIST_IN_BRACKETS, "、$1、")
  const phrases: Phrase[] = []
  let from = start
  let depth = 0
  let before = ""
  const lastCloser = Math.max(...[...")）》"].map((closer) => line.lastIndexOf(closer)))
  for (let at = start; at <= line.length; at++) {
    const sign = line.charAt(at)
    if (/[(（《]/u.test(sign) && at < lastCloser) depth++
    else if (/[)）》]/u.test(sign)) depth = Math.max(0, depth - 1)
    MARK.lastIndex = at
    // 王　芳 is one name.
    const isInName =
      /\s/u.test(sign) && /(?<!\p{sc=Han})\p{sc=Han}\s+$/u.test(line.slice(Math.max(from, at - 4), at + 1))
    if (at < line.length && (depth > 0 || isInName || !MARK.test(line))) continue
    const range = trimRange(line, { from, to: at })
    const last = phrases.at(-1)
    if (hasWords(textAt(line, range))) {
      phrases.push({ ...range, before, after: sign })
      before = sign
    } else if (last) {
      phrases[phrases.length - 1] = { ...last, after: last.after + sign }
      before += sign
    }
    from = at + 1
  }
  return phrases
}

/** 和 also stands inside 发展和改革局 and 分管教育和卫生的负责人, so it divides only behind something complete. */
function findConjunction(text: string, lookup: Lookup): { word: string; index: number } | null {
  for (const { 0: word, index } of text.slice(0, LONGEST_PHRASE).matchAll(CONJUNCTION)) {
    const left = text.slice(0, index)
    const isInUnit = lookup.units.some(({ name }) =>
      name.includes(text.slice(Math.max(0, index - 2), index + word.length + 2)),
    )
    const isComplete =
      endsAsAsk(left) ||
      lookup.findUnit(left)?.isSure ||
      lookup.findGroup(left) ||
      [2, 3, 4, left.length].some((length) => lookup.findPeople(left.slice(-length)).length > 0) ||
      /\d[人名位]$|[)）]$/u.test(left) ||
      (left.length > 2 && !left.includes("分管") && ["unit", "either"].includes(kindOfWord(left)))
    if (isInUnit || !isComplete || /[(（][^)）]*$/u.test(left) || text.length - index - word.length < 2) continue
    return { word, index }
  }
  return null
}

function cutAtConjunctions(line: string, phrase: Phrase, lookup: Lookup): Phrase[] {
  const parts: Phrase[] = []
  for (let rest = phrase; ; ) {
    const found = findConjunction(textAt(line, rest), lookup)
    if (!found) return [...parts, rest]
    const to = rest.from + found.index
    parts.push({ ...rest, to, after: found.word })
    rest = { ...rest, from: to + found.word.length, before: found.word }
  }
}

/** The phrases of a line from `start` on. A list inside one requirement, as in 分管教育、卫生的负责人, stays together. */
export function splitPhrases(line: string, start: number, lookup: Lookup): Phrase[] {
  const joined: Phrase[] = []
  for (const phrase of cutAtMarks(line, start)) {
    const last = joined.at(-1)
    const lastText = last ? textAt(line, last) : ""
    if (
      last?.after === "、" &&
      lastText.length <= LONGEST_PHRASE &&
      /(?:分管|负责(?!人|同志))[^()（）]{1,30}$/u.test(lastText) &&
      !endsAsAsk(lastText.replace(/各?(?:\d\d?|[一二两三])[人名位]$|[(（][^()（）]{0,60}[)）]$/u, ""))
    )
      joined[joined.length - 1] = { ...phrase, from: last.from, before: last.before }
    else joined.push(phrase)
  }
  return joined.flatMap((phrase) => cutAtConjunctions(line, phrase, lookup))
}
