import { nameKey } from "@/lib/core/names/rules/normalise"
import { mayStandFor } from "@/lib/core/names/rules/unit-names"
import { readGivenName } from "@/lib/core/people/rules/import/given-name"
import { wordsInside } from "@/lib/core/people/rules/import/words"
import { ANSWER_START } from "./answer"
import { type ChainNames, ENTRY_NUMBER, plainLine } from "./entry"

/** Reads 县财政局 张三 副局长 as a name for one of the units that owe one. `text`: all that is said of the person. */
export function readNaming(
  line: string,
  { names, awaited = [] }: ChainNames,
): { unit: string; name: string; text: string } | null {
  if (awaited.length === 0) return null
  const entry = plainLine(line).replace(ENTRY_NUMBER, "")
  const [whole] = awaited.filter((unit) => entry.includes(unit)).sort((a, b) => b.length - a.length)
  const written =
    whole ??
    entry
      .split(/[\s，,：:\-—（()）]+/u)
      .flatMap(wordsInside)
      .find((word) => awaited.some((unit) => mayStandFor(word, unit)))
  if (!written) return null
  const [unit, other] = whole ? [whole] : awaited.filter((known) => mayStandFor(written, known))
  const text = entry
    .replace(written, " ")
    .replace(/(?<![不能法])(?:准时|按时)?(?:参加|参会|出席|收到)/gu, " ")
    .trim()
  const given = unit && !other && !ANSWER_START.test(text) ? readGivenName(text, unit) : null
  return unit && given && !names.has(nameKey(given.name)) ? { unit, name: given.name, text } : null
}
