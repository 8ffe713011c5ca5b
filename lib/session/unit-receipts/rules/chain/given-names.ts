import { beginsWithSurname } from "@/lib/core/names/rules/common-surnames"
import { nameKey } from "@/lib/core/names/rules/normalise"
import { unitsMeant } from "@/lib/core/names/rules/unit-names"
import { readGivenName, withoutUnit } from "@/lib/core/people/rules/import/given-name"
import { kindOfWord, wordsInside } from "@/lib/core/people/rules/import/words"
import type { Substitute } from "../remarks"
import { ANSWER_START, AWAY_REASON, RECEIVED, readChainAnswer, STAYS_AWAY } from "./answer"
import { type ChainEntry, type ChainNames, ENTRY_NUMBER, maskNames, plainLine, readEntry } from "./entry"

/** The surname in 老赵, 赵总 and 刘主任, or "". */
export function surnameIn(name: string): string {
  const [, familiar, titled] = /^(?:[老小阿](.)|(.)[总局工姐哥叔老处科队])$/u.exec(name) ?? []
  return familiar ?? titled ?? (kindOfWord(name) === "post" ? name.charAt(0) : "")
}

const LONGEST_UNIT = 12

/** Longest first: 人社局副局长 begins with its unit. */
const prefixesOf = (word: string): string[] =>
  Array.from(word.slice(1, LONGEST_UNIT), (_, at) => word.slice(0, at + 2)).reverse()

/** `units`: the waiting units that the entry may mean; none if its unit is unknown. `text`: all that is said of the person. */
export type Naming = {
  readonly units: readonly string[]
  readonly name: string
  readonly text: string
  /** Set if the entry gives only a surname with a title, such as 韩局长. */
  readonly surname?: string
}

/** The unit as a line writes it, the waiting units that it may mean, and the rest of the line. */
function splitUnit(
  line: string,
  { belongs, awaited = [] }: ChainNames,
): { written: string; units: string[]; text: string } | null {
  if (awaited.length === 0) return null
  const entry = plainLine(line).replace(ENTRY_NUMBER, "")
  const [whole] = awaited.filter((unit) => withoutUnit(entry, unit) !== entry).sort((a, b) => b.length - a.length)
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

const ACKNOWLEDGES = new RegExp(`${RECEIVED}|(?:[稍随]后|晚[点些]|另行|回头|[待一]会儿?)再?上?报|[待另后再]报`, "gu")

/** The units that 石桥乡蒋涛 收到 may speak for, as in `Naming`. Null if the line says more, or is by somebody on the list. */
export function readAcknowledgement(line: string, known: ChainNames): readonly string[] | null {
  const entry = line.replace(/参[会加](?:人员|名单)|谢谢/gu, " ")
  const rest = entry.replace(ACKNOWLEDGES, " ")
  if (rest === entry || ANSWER_START.test(rest) || maskNames(rest, known) !== rest) return null
  const split = splitUnit(rest, known)
  if (!split) return null
  const surname = surnameIn(split.text)
  return surname && isListedIn(split.written, known, (name) => name.startsWith(surname)) ? null : split.units
}

/** One entry for each person of 东湖街道 姜明 主任、谢兰. Empty unless there are several, and each is a name for a waiting unit. */
export function splitNamings(line: string, known: ChainNames): string[] {
  const split = splitUnit(line, known)
  if (!split || split.units.length === 0 || ANSWER_START.test(split.text) || readAcknowledgement(line, known)) return []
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

/** Whether somebody on the list whose name `fits` belongs to the unit that is written so. */
const isListedIn = (written: string, { bearers }: ChainNames, fits: (name: string) => boolean): boolean =>
  [...(bearers ?? [])].some(
    ([name, people]) => fits(name) && people.some(({ belongs }) => unitsMeant(written, belongs).length > 0),
  )

const POST_IS_AWAY = new RegExp(
  `^(\\p{sc=Han}{2,12}?) ?(副?(?:\\p{sc=Han}长|主任|书记))(?:${AWAY_REASON}|${STAYS_AWAY.source}){1,3}[ ，,；;]{1,3}(?:改?由|委托|[委改]?派)?(.{2,40})$`,
  "u",
)

/** 公安局 局长出差，政委赵刚参加 without its first clause. Null if the post may be that of somebody on the list. */
function withoutAbsentPost(line: string, known: ChainNames): string | null {
  const [, unit = "", post, rest = ""] = POST_IS_AWAY.exec(plainLine(line).replace(ENTRY_NUMBER, "")) ?? []
  if (!post || isListedIn(unit, known, (name) => known.names.has(name) && !rest.includes(name))) return null
  const entry = `${unit} ${rest}`
  const namesWhoComes =
    readNaming(entry, known)?.units.length || isListedIn(unit, known, (name) => known.names.has(name))
  return namesWhoComes ? entry : null
}

/** Rewrites 教育局 褚强请假，卫红代 as an entry of 卫红 if the unit was invited, and 褚强 was not. Any other line stays. */
export function withoutUnlistedAbsentee(line: string, known: ChainNames): string {
  const shorter = withoutAbsentPost(line, known)
  if (shorter) return shorter
  const [entry, second] = readEntry(line, known)
  if (!entry || second) return line
  const answer = readChainAnswer(entry.words, new Map())
  return (answer.is === "SUBSTITUTE" && rewriteAsAttending(entry, answer.substitute, known)) || line
}

/** The entry of whoever comes for somebody who is not on the list. Null unless their unit awaits a name, or has given theirs. */
export function rewriteAsAttending(
  entry: ChainEntry,
  { name, post, phone = entry.phone }: Substitute,
  known: ChainNames,
): string | null {
  if (known.names.has(nameKey(entry.name))) return null
  const unit = [...entry.belongs, entry.name].find(
    (word) => unitsMeant(word, known.awaited ?? []).length > 0 || isListedIn(word, known, (other) => other === name),
  )
  // 褚局长, or a misspelt name, may mean somebody who is on the list.
  const surname = surnameIn(entry.name) || entry.name.charAt(0)
  if (!unit || isListedIn(unit, known, (other) => other !== name && other.startsWith(surname))) return null
  return plainLine(`${unit} ${name} ${post} ${phone} 参加`)
}

/** Reads 县财政局 张三 副局长 as a name for one of the units that owe one. */
export function readNaming(line: string, known: ChainNames): Naming | null {
  const split = splitUnit(line, known)
  if (!split) return null
  const { written, units, text } = split
  if (ANSWER_START.test(text)) return null
  const given = readGivenName(text, units[0] ?? written)
  if (!given) {
    const surname =
      units.length > 0 && /^\p{sc=Han}{2,4}$/u.test(text) && beginsWithSurname(text) ? surnameIn(text) : ""
    return surname === "" || isListedIn(written, known, (name) => name.startsWith(surname))
      ? null
      : { units, name: text, text, surname }
  }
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
