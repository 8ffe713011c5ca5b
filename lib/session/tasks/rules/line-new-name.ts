import { POST } from "@/lib/core/names/rules/behind"
import { isNearName } from "@/lib/core/names/rules/candidates"
import { beginsWithSurname, hasFrequentSurname } from "@/lib/core/names/rules/common-surnames"
import { folded } from "@/lib/core/names/rules/folded"
import { timesIn } from "@/lib/kernel/when/find"
import type { LinePerson } from "./line-names"

export const LATIN_NAME = /\p{Lu}[\p{L}'’-]+(?: (?:(?:van|von|de|der) )*\p{Lu}[\p{L}'’-]+){0,2}/u.source
const VERBS =
  "print|send|book|order|call|check|bring|buy|prepare|collect|confirm|write|draft|test|put|set|arrange|email|make|get|pick|update|review|take|find|invite|remind|pay|ask|tell|" +
  "meet|greet|contact|phone|thank|brief|invoice|hire|move|add|cancel|reserve|upload|share|deliver|organise|organize|handle|finish|sort|pack"
export const NO_NAME = new RegExp(
  `^(?:${VERBS}|please|remember|need|note|todo|urgent|reminder|go|talk|speak|reply|try|we|the|then|also|someone|everyone)\\b`,
  "i",
)
const ENGLISH_OPENING = new RegExp(
  `^\\s*(?:[Pp]lease )?(?:(?:[Aa]sk|[Tt]ell|[Gg]et) )?(${LATIN_NAME})(?:(\\s*:|,?\\s+(?:(?:needs |has |is )?to|will|should|must|please|[–—-])\\s)|,?\\s+(?:is (?=\\w+ing ))?(?=\\p{Ll}))`,
  "u",
)
const BARE_VERB = new RegExp(`^(?:${VERBS})\\s`)
/** A listed verb, an inflected word that something follows, or any word before an article. */
const ANY_VERB = new RegExp(`^(?:(?:${VERBS})s?\\b|[a-z]+(?:s|ed|ing)\\s+\\S|[a-z]+ (?:the|an?|all|our|up|out) )`)
const NO_VERB = /^(?:and|or|for|of|in|on|at|by|with|from|about|as|is|was|during|before|after)\b/
/** Capitalised phrases that are more often things or bodies than people. */
const THING =
  /\b(?:hall|room|hotel|centre|center|office|team|committee|board|council|group|ltd|meeting|session|assembly|forum|conference|workshop|dinner|lunch|break|reception|report|agenda|programme|paper|pack|badge|card|list|plan|table|desk|release|item|step|day|night|annual|final|main|opening|closing)s?\b|['’]s$/i

const CHINESE_OPENING = new RegExp(
  `^\\s*(?:(?:[请由让]|麻烦)\\s*)?(\\p{sc=Han}${POST}|\\p{sc=Han}{2,4}?)(?:同志|${POST})?[于在]?(?:[\\s：:，,]+|(?=负责))(?=\\S)`,
  "u",
)
const CHINESE_REQUEST =
  /^\s*[请由让]\s*([小老]\p{sc=Han}|\p{sc=Han}{2,3}?(?=同志|[把将印订送做写买]|打印|准备|联系|安排|通知|确认|预订|整理|检查|核对|布置|起草))(?:同志)?/u
/** Behind the title, beside the line break that stands for the deadline, or with 负责. */
const CHINESE_LATER =
  /\n {0,9}(\p{sc=Han}{2,3}) *$|[ ，,](\p{sc=Han}{2,3}) *\n *$|[\s，,][请由]?(\p{sc=Han}{2,4})负责\s*$/u
/** What stands beside a bare surname: 小王, 张主任. */
const FAMILIAR = new RegExp(`^[小老](?=\\p{sc=Han}$)|(?<=^\\p{sc=Han})(?:${POST}|老师|总)$`, "u")
/** Everyday words that begin with a surname. */
const CHINESE_WORD =
  /^(?:方[案向式]|周[报边知末]|张[贴榜]|马上|高[铁速清]|白[板天酒]|程序|章程|任[务命免]|金额|陈[列述]|许可|余[额款下]|顾问|严[格禁]|纪[要律念]|施工|祝[酒贺词]|温度|荣誉|毛[巾毯笔]|车辆|麻烦|老师)/
/** Beginnings and endings that are more frequent in other words than in names. */
const DOUBTFUL =
  /^[安文车简席路项全应司房包单费成关申解管连商明和印景游卫付]|.[组部处科办局队表单册牌卡证稿费机器纸品款料件箱灯杯袋椅桌票]$|..[把将订送做写买印接交查报]$/
const ADDRESSED = /^\s*[请由让]/

export const isChineseName = (word: string): boolean =>
  /^\p{sc=Han}{2,6}$/u.test(word) &&
  (word.length <= 4 || FAMILIAR.test(word)) &&
  beginsWithSurname(word.replace(FAMILIAR, "")) &&
  !/(?:会|会议|式|厅|室)$/.test(word)

/** `rest`: the line without the name. `isClear`: the words can hardly be anything but a name. */
type NameGuess = { readonly name: string; readonly rest: string; readonly isClear: boolean }

function guessChineseName(line: string): NameGuess | null {
  for (const pattern of [CHINESE_OPENING, CHINESE_REQUEST, CHINESE_LATER]) {
    const [words = "", ...groups] = pattern.exec(line) ?? []
    const name = groups.find(Boolean) ?? ""
    const rest = line.replace(words, "")
    if (!isChineseName(name) || rest.trim() === "") continue
    if (words.includes("同志")) return { name, rest, isClear: true }
    // A word that runs into the deadline is as often the object of the task: 沙发周三前搬走.
    const mayBeObject = words.includes(`${name}\n`) && !ADDRESSED.test(words) && !rest.startsWith("负责")
    const isWord = CHINESE_WORD.test(name)
    if (isWord && mayBeObject) continue
    const bare = name.replace(FAMILIAR, "")
    return { name, rest, isClear: !isWord && !DOUBTFUL.test(bare) && (!mayBeObject || hasFrequentSurname(bare)) }
  }
  return null
}

/** The opening of a line that is a new name and runs into a time: 请吴刚 in 请吴刚周五签到. `known`: the listed names in the line. */
export function findNameBeforeTime(line: string, known: readonly string[]): string | null {
  const text = line.trimStart()
  const run = /^\p{sc=Han}{2,8}/u.exec(text)?.[0] ?? ""
  for (let end = 2; end <= run.length; end++) {
    const opening = run.slice(0, end)
    if (known.some((name) => opening.includes(name))) return null
    const rest = text.slice(end)
    const guess = guessChineseName(`${opening}\n${rest}`)
    if (!guess?.isClear || guess.rest !== rest) continue
    const start = opening.indexOf(guess.name)
    // 周三 in 周三下午 only looks like a name, and 小周 in 小周周三 only like a week.
    const isInTime = timesIn(text).some(({ at, phrase }) => (phrase ? at < start + guess.name.length : at <= start))
    if (isInTime && !FAMILIAR.test(guess.name)) return null
    if (timesIn(text, { people: [...known, opening] }).some(({ at }) => at === end)) return opening
  }
  return null
}

function guessEnglishName(line: string): NameGuess | null {
  const [opening = "", name = "", address] = ENGLISH_OPENING.exec(line) ?? []
  if (name === "" || NO_NAME.test(name)) return null
  const rest = line.slice(opening.length)
  const isFullName = name.includes(" ") && !THING.test(name)
  if (address || BARE_VERB.test(rest)) return { name, rest, isClear: isFullName }
  if (NO_VERB.test(rest) || !name.includes(" ")) return null
  const hasVerb = ANY_VERB.test(rest)
  return isFullName || hasVerb ? { name, rest, isClear: isFullName && hasVerb } : null
}

/** The words that stand in the place of an owner. */
export const guessName = (line: string): NameGuess | null => guessChineseName(line) ?? guessEnglishName(line)

const sortLetters = (text: string): string => [...text].sort().join("")

/** The people who may be meant by a name that nobody has: it is mistyped, turned round, or familiar (小王). */
export function findSimilarIds(typed: string, people: readonly LinePerson[]): string[] {
  const key = folded(typed)
  const letters = sortLetters(key)
  const isSimilar = (name: string): boolean =>
    FAMILIAR.test(typed)
      ? name.startsWith(typed.replace(FAMILIAR, ""))
      : isNearName(name, key) || sortLetters(name) === letters
  return people.filter(({ name }) => isSimilar(folded(name))).map(({ id }) => id)
}

export type OwnerContact = { readonly email: string; readonly phone: string }

const EMAIL = /(?<![\w.+'-])[\w.+'-]{1,64}@[\w-]{1,63}(?:\.[\w-]{1,63}){1,5}/
const PHONE = /(?<![\d+])(?:1[3-9]\d(?:[ -]?\d{4}){2}|[+0]\d{1,14}(?:[ -]\d{2,4})?(?:[ -]\d{3,11}){0,3})(?![\d:/.])/
const DETAIL = `[ ,，(（<]{0,3}(?:${EMAIL.source}|(?=\\+?(?:\\d[ -]?){9})${PHONE.source})[)）>]?`
const CONTACT = new RegExp(`(?:${DETAIL}){1,2}`)

/** The first email address or phone number of a line, or both, with the text on either side. */
export function splitAtContact(line: string): { before: string; contact: OwnerContact; after: string } | null {
  const match = CONTACT.exec(line)
  if (!match) return null
  const email = EMAIL.exec(match[0])?.[0] ?? ""
  const phone = PHONE.exec(match[0].replace(email, ""))?.[0] ?? ""
  return {
    before: line.slice(0, match.index),
    contact: { email, phone },
    after: line.slice(match.index + match[0].length),
  }
}
