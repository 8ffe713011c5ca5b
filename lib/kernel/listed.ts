import type { Locale } from "./locale"

const separators = new Map<string, string>()

/** The separator of a plain list: "、" or ", ". */
function separatorOf(locale: Locale): string {
  const known = separators.get(locale)
  if (known !== undefined) return known
  // Only the separator between the first two parts: the one before the last part differs between browser versions.
  const parts = new Intl.ListFormat(locale, { type: "conjunction", style: "narrow" }).formatToParts(["1", "2", "3"])
  const separator = parts[1]?.value ?? ", "
  separators.set(locale, separator)
  return separator
}

/** Formats a list for readers: "甲、乙、丙" / "A, B, C". */
export const listed = (things: readonly (string | number)[], locale: Locale): string => things.join(separatorOf(locale))

/** "1. 甲", "2. 乙". A single item has no number. */
export const numbered = (items: readonly string[]): string[] =>
  items.map((item, at) => (items.length > 1 ? `${at + 1}. ${item}` : item))

/** A language that lists with "、" writes its other marks in full width too. */
const markOf = (locale: Locale, wide: string, narrow: string): string => (separatorOf(locale) === "、" ? wide : narrow)

type Parts = readonly (string | null | undefined)[]
const written = (parts: Parts): Parts => parts.filter(Boolean)

/** Joins parts that may hold commas themselves: "甲；乙" / "A; B". Empty parts are left out. */
export const clauses = (parts: Parts, locale: Locale): string => written(parts).join(markOf(locale, "；", "; "))

/** Joins the parts of one sentence: "甲，乙" / "A, B". Empty parts are left out. */
export const phrases = (parts: Parts, locale: Locale): string => written(parts).join(markOf(locale, "，", ", "))

/** A text with a remark behind it: "甲（乙）" / "A (B)". */
export const withRemark = (text: string, remark: string, locale: Locale): string =>
  remark === "" ? text : text + markOf(locale, `（${remark}）`, ` (${remark})`)

/** A message behind the name of its sender: "【甲】乙" / "[A] B". */
export const withSender = (sender: string, text: string, locale: Locale): string =>
  markOf(locale, `【${sender}】`, `[${sender}] `) + text

/** What stands between a label and its value: "：" / ": ". */
export const colonOf = (locale: Locale): string => markOf(locale, "：", ": ")

/** Joins a list with "、" in every language. For data: importers and the office's own files use this form. */
export const enumerated = (things: readonly (string | number)[]): string => things.join("、")

/** What `enumerated` joined. */
export const itemsOf = (list: string): string[] => list.split("、")
