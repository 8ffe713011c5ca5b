import { nameKey } from "@/lib/core/names/rules/normalise"
import { mayStandFor } from "@/lib/core/names/rules/unit-names"
import { readGivenName, withoutUnit } from "@/lib/core/people/rules/import/given-name"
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

/** The unit as a line writes it, the waiting units that it may mean, and the rest of the line. */
function splitUnit(
  line: string,
  { belongs, awaited = [] }: ChainNames,
): { written: string; units: string[]; text: string } | null {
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
  const text = withoutUnit(entry, written)
    .replace(/(?<![不能法])(?:准时|按时)?(?:参加|参会|出席|收到)/gu, " ")
    .replace(/\s+/g, " ")
    .trim()
  return { written, units, text }
}

/** One entry for each person of 东湖街道 姜明 主任、谢兰. Empty unless there are several, and each is a name for a waiting unit. */
export function splitNamings(line: string, known: ChainNames): string[] {
  const split = splitUnit(line, known)
  if (!split || split.units.length === 0 || ANSWER_START.test(split.text)) return []
  const words = split.text
    .split(/[\s、，,；;：:]+/u)
    .filter(Boolean)
    .flatMap(wordsInside)
  const names = words.flatMap((word, at) => (kindOfWord(word) === "name" ? [at] : []))
  if (names.length < 2) return []
  // Where a post stands before the first name, posts stand before the others too.
  const startOf = (at: number): number => (names[0] !== 0 && kindOfWord(words[at - 1] ?? "") === "post" ? at - 1 : at)
  const starts = [0, ...names.slice(1).map(startOf)]
  const entries = starts.map((start, at) => [split.written, ...words.slice(start, starts[at + 1])].join(" "))
  return entries.every((entry) => readNaming(entry, known)) ? entries : []
}

/** Reads 县财政局 张三 副局长 as a name for one of the units that owe one. */
export function readNaming(line: string, known: ChainNames): Naming | null {
  const split = splitUnit(line, known)
  if (!split) return null
  const { written, units, text } = split
  const given = ANSWER_START.test(text) ? null : readGivenName(text, units[0] ?? written)
  if (!given) return null
  // Somebody of this name on the list is only a namesake if they are known to be of another unit.
  const isNew = (known.bearers?.get(nameKey(given.name)) ?? []).every(
    ({ belongs: own }) =>
      units.length > 0 &&
      own.some((word) => ["unit", "either"].includes(kindOfWord(word))) &&
      !own.some((word) => word.includes(written)) &&
      unitsMeant(written, own).length === 0,
  )
  return isNew ? { units, name: given.name, text } : null
}
