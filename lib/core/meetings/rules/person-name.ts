import { POST, withoutPost } from "@/lib/core/names/rules/behind"
import { beginsWithSurname, SURNAMES } from "@/lib/core/names/rules/common-surnames"
import { isAlphabetic, isParticle } from "@/lib/core/names/rules/latin-names"

/**
 * True for a personal name: two to four Chinese characters (or capitalised words) that are neither a post nor a group.
 */
export const isName = (word: string): boolean =>
  /^(?:\p{Script=Han}(?:·?\p{Script=Han}){1,3}|\p{Lu}[\p{L}\p{M}.'-]*(?: \p{Lu}[\p{L}\p{M}.'-]*)+)$/u.test(word) &&
  !/[长员团组会处办局委部院厅科室队站社人任席记者们方]$|代表|书记|同志/.test(word)

/** 张主任: within one office, the surname and the post tell who it is. */
const BY_POST = new RegExp(`^[${SURNAMES}]${POST}$`, "u")

const LONGEST_MENTION = 200
const ANY_POST = `(?:${POST}|[\\p{sc=Han}]长|常委|[研视究成事]员|助理|顾问|参事|院士|博士|老师|讲师|律师|专家|总裁|政委|负责人|同志|先生|女士)`
const SURNAME_AND_POST = new RegExp(`^[${SURNAMES}]副?(?:${ANY_POST}|研究员)$`, "u")
/** 张主任, 李教授: somebody whose given name is not said. */
export const lacksGivenName = (mention: string): boolean => SURNAME_AND_POST.test(mention.trim())
const ENDS_AS_POST = new RegExp(`${ANY_POST}[\\s:：]?$`, "u")
const BEFORE_POST = new RegExp(`^(?:.{1,30}[局委办部院厅处会校司学\\s])?(\\p{sc=Han}{2,3}?)\\s?${ANY_POST}$`, "u")
const BEFORE_UNIT = new RegExp(`^(\\p{sc=Han}{2,3})[\\s—-]{1,3}\\S{2,30}${ANY_POST}$`, "u")
const LATIN_POST =
  /^.{0,80}\b(?:president|chair(?:man|woman|person)?|director|secretary|treasurer|manager|officer|executive|head|mayor|minister|governor|councillor|senator|commissioner|ambassador|founder|moderator|host|speaker|c[eoft]o)(?: (?:of|for)(?: the)? \S{1,30}| general)? (?=\S{1,40} \S)/i

/** What the name may be in a mention with a post or an organisation: 县人大常委会副主任张伟, Ann Lee (Tate), Chair: Ann Lee. */
export function namesMeant(mention: string): string[] {
  if (mention.length > LONGEST_MENTION) return []
  const text = mention
    .replace(/[(（[【][^()（）[\]【】]{0,150}[)）\]】]/gu, " ")
    .replace(/\s+/g, " ")
    .trim()
  if (isAlphabetic(text)) {
    const [name = ""] = text.replace(/^(?!apolog|absent|except)[^:]{1,60}: ?/i, "").split(/ [-–—|@] /)
    return [name.replace(LATIN_POST, ""), name]
  }
  const behindPost = [3, 2, 4]
    .filter((size) => ENDS_AS_POST.test(text.slice(0, -size)))
    .map((size) => text.slice(-size))
  const beforePost = [BEFORE_POST, BEFORE_UNIT].flatMap((pattern) => pattern.exec(text)?.slice(1) ?? [])
  return [
    ...[withoutPost(text), ...behindPost, ...beforePost].filter((name) => name !== text),
    text.replaceAll(" ", ""),
  ]
}

const isLatinName = (text: string): boolean =>
  isName(
    text
      .replaceAll("’", "'")
      .split(" ")
      .filter((word) => /^\p{Lu}/u.test(word) || !isParticle(word))
      .join(" "),
  )

/** The person that a mention names, where no list says who exists. 张主任 is one. Null for posts, groups and other words. */
export function personIn(mention: string): string | null {
  const isPerson = (name: string, at: number, all: readonly string[]): boolean => {
    if (isAlphabetic(name)) return isLatinName(name)
    // 工会主席 is no 工会, so a part of a mention needs a surname.
    return at < all.length - 1 ? isName(name) && beginsWithSurname(name) : isName(name) || BY_POST.test(name)
  }
  return namesMeant(mention).find(isPerson) ?? null
}

/** The same test for a text that need not be about people at all. */
export function looksLikePerson(mention: string): boolean {
  const name = personIn(mention)
  return name !== null && (isAlphabetic(name) || beginsWithSurname(name))
}

const POST_OR_GROUP =
  /^(?:the|all|various|special|invited|to be|not|no) |\b(?:team|committee|board|council|group|panel|panell?ist|staff|office|department|secretariat|delegation|society|association|university|institute|ltd|inc|member|volunteer|trustee|organi[sz]er|speaker|presenter|facilitator|moderator|host|lead|leader|chair(?:man|woman|person)?|president|director|secretary|treasurer|manager|officer|executive|mayor|minister|tb[acd])s?$|(?:公司|中心|大学|学校|单位|部门|领导|嘉宾|专家|司仪|高管|[镇乡县区市])$/iu

/** Stricter still: Programme Committee and Guest Speaker are written like names, but may be in two places at once. */
export const namesOnePerson = (mention: string): boolean =>
  looksLikePerson(mention) && !POST_OR_GROUP.test(personIn(mention) ?? "")

const ROLE_REMARK = new RegExp(
  `^(?:(?:co-?)?(?:chair|host)|moderator|speaker|presenter|facilitator|panell?ist|keynote|lead|guest|director|c[eoft]o|online|remote|in person|optional|invited|confirmed|tb[acd]|s?he|they|her|him|them|(?:主持|主讲|汇报|报告|发言|召集|点评)人?|致辞|讲话|列席|嘉宾|线上|视频|待定|[拟兼代]|副?${ANY_POST})$|^[第\\d]|议题|^items? `,
  "u",
)

/** The organisation in the brackets of a mention, in lower case. Empty if they only give a role: Ann Lee (chair). */
export function organisationIn(mention: string): string {
  const [, remark = ""] = /[([【]([^()[\]【】]{1,150})[)\]】]/u.exec(mention.normalize("NFKC").toLowerCase()) ?? []
  return remark
    .split(/[,;、/]/)
    .map((part) => part.trim())
    .filter((part) => !ROLE_REMARK.test(part))
    .join(" ")
}

const spacedWords = (text: string): string =>
  ` ${(
    text
      .normalize("NFKD")
      .replace(/[\p{M}.]/gu, "")
      .toLowerCase()
      .match(/\p{sc=Han}|[\p{L}\d]+/gu) ?? []
  ).join(" ")} `

/** True if one name contains the other: Tate and Tate Modern, 复旦 and 复旦大学. */
export function isSameOrganisation(a: string, b: string): boolean {
  const first = spacedWords(a)
  const second = spacedWords(b)
  return first.includes(second) || second.includes(first)
}

/** True for a text that is nothing but Chinese names: 张伟, 张伟、李娜. */
export const onlyNames = (text: string): boolean =>
  text
    .trim()
    .split(/[\s、，,;；/]+/)
    .every((word) => /^\p{Script=Han}{2,3}$/u.test(word) && SURNAMES.includes(word.charAt(0)) && isName(word))
