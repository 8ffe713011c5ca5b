import { POST, withoutPost } from "@/lib/core/names/rules/behind"
import { SURNAMES } from "@/lib/core/names/rules/common-surnames"

/**
 * True for a personal name: two to four Chinese characters (or capitalised words) that are neither a post nor a group.
 */
export const isName = (word: string): boolean =>
  /^(?:\p{Script=Han}(?:·?\p{Script=Han}){1,3}|\p{Lu}[\p{L}.'-]*(?: \p{Lu}[\p{L}.'-]*)+)$/u.test(word) &&
  !/[长员团组会处办局委部院厅科室队站社人任席记者们方]$|代表|书记|同志/.test(word)

/** 张主任: within one office, the surname and the post tell who it is. */
const BY_POST = new RegExp(`^[${SURNAMES}]${POST}$`, "u")

/** The person that a word of a schedule names: 张伟（主持）, 张伟局长 → 张伟; 张主任. Null for posts, groups and other words. */
export function personIn(word: string): string | null {
  const name = withoutPost(word)
  // 工会主席 is no 工会.
  if (name !== word && isName(name) && SURNAMES.includes(name.charAt(0))) return name
  return isName(word) || BY_POST.test(word) ? word : null
}

/** True for a text that is nothing but Chinese names: 张伟, 张伟、李娜. */
export const onlyNames = (text: string): boolean =>
  text
    .trim()
    .split(/[\s、，,;；/]+/)
    .every((word) => /^\p{Script=Han}{2,3}$/u.test(word) && SURNAMES.includes(word.charAt(0)) && isName(word))
