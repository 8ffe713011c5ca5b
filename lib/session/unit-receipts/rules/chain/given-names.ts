import { nameKey } from "@/lib/core/names/rules/normalise"
import { mayStandFor } from "@/lib/core/names/rules/unit-names"
import { readGivenName } from "@/lib/core/people/rules/import/given-name"
import { kindOfWord, wordsInside } from "@/lib/core/people/rules/import/words"
import { ANSWER_START } from "./answer"
import { type ChainNames, ENTRY_NUMBER, isShortFor, plainLine } from "./entry"

/** The units that a word may mean. The 市 of 市监局 looks like a place, so a looser reading follows the strict one. */
export function unitsMeant(word: string, units: readonly string[]): string[] {
  if (units.includes(word)) return [word]
  const strict = units.filter((unit) => mayStandFor(word, unit))
  if (strict.length > 0 || /[\d一二三四五六七八九十]/u.test(word)) return strict
  return units.filter((unit) => isShortFor(word, unit) && unit.at(-1) === word.at(-1))
}

const LONGEST_UNIT = 12

/** Longest first: 人社局副局长 begins with its unit. */
const prefixesOf = (word: string): string[] =>
  Array.from(word.slice(1, LONGEST_UNIT), (_, at) => word.slice(0, at + 2)).reverse()

/** `units`: the waiting units that the entry may mean; none if its unit is unknown. `text`: all that is said of the person. */
export type Naming = { readonly units: readonly string[]; readonly name: string; readonly text: string }

/** Reads 县财政局 张三 副局长 as a name for one of the units that owe one. */
export function readNaming(line: string, { bearers, belongs, awaited = [] }: ChainNames): Naming | null {
  if (awaited.length === 0) return null
  const entry = plainLine(line).replace(ENTRY_NUMBER, "")
  const [whole] = awaited.filter((unit) => entry.includes(unit)).sort((a, b) => b.length - a.length)
  const words = entry.split(/[\s，,：:\-—（()）]+/u).flatMap(wordsInside)
  const written =
    whole ??
    words.flatMap(prefixesOf).find((word) => unitsMeant(word, awaited).length > 0) ??
    words.find((word) => kindOfWord(word) === "unit" && unitsMeant(word, belongs.split("\n")).length === 0)
  if (!written) return null
  const units = unitsMeant(written, awaited)
  const text = entry
    .replace(written, " ")
    .replace(/(?<![不能法])(?:准时|按时)?(?:参加|参会|出席|收到)/gu, " ")
    .replace(/\s+/g, " ")
    .trim()
  const given = ANSWER_START.test(text) ? null : readGivenName(text, units[0] ?? written)
  if (!given) return null
  // Somebody of this name on the list is only a namesake if they are known to be of another unit.
  const isNew = (bearers?.get(nameKey(given.name)) ?? []).every(
    ({ belongs: own }) =>
      units.length > 0 &&
      own.some((word) => ["unit", "either"].includes(kindOfWord(word))) &&
      !own.some((word) => word.includes(written)) &&
      unitsMeant(written, own).length === 0,
  )
  return isNew ? { units, name: given.name, text } : null
}
