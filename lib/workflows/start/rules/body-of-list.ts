import type { ListedBody } from "../schema"

const TERM = /第?[一二三四五六七八九十\d]{1,3}届/u
const PHONE_LIST = /通讯录|电话|联系方式|联络表|花名册|工作人员/u
/** What stands before the name of a committee, or between two names. */
const BEFORE_COMMITTEE = /人民代表大会常务委员会|人民代表大会|人大常务委员会|人大|常委会|届|\P{Script=Han}/u
const COMMITTEE = /^.{2,14}?(?:工作委员会|委员会|工委)/u

const STANDING = /(?:常委会|常务委员会)(?:组成人员|委员|成员|主任|名单|名册|$)|^组成人员/u

/** The bodies that every office has. Their names become data, and are Chinese in every language. */
export const USUAL_BODY_NAMES = { standing: "常委会", chairpersons: "主任会议", congress: "人民代表大会" } as const

type Named = Omit<ListedBody, "term">
const usual = (kind: keyof typeof USUAL_BODY_NAMES): Named => ({ kind, name: USUAL_BODY_NAMES[kind] })

/** The more particular bodies are asked first, since their names hold those of the others. */
function bodyIn(text: string): Named | null {
  if (text.includes("主任会议")) return usual("chairpersons")
  if (STANDING.test(text)) return usual("standing")
  if (PHONE_LIST.test(text)) return null
  const committee = text
    .split(BEFORE_COMMITTEE)
    .map((part) => COMMITTEE.exec(part)?.[0])
    .find(Boolean)
  if (committee && !committee.includes("常务")) return { kind: "committee", name: committee }
  return /代表(?:名单|名册|$)/u.test(text) ? usual("congress") : null
}

/**
 * The body whose members a list holds, by the first of `texts` that tells: its headings, the name of its sheet and of its file.
 * Null for a phone list, and where none tells.
 */
export function bodyOfList(texts: readonly string[]): ListedBody | null {
  const plain = texts.map((text) => text.replace(/\s|\.\w{2,5}$|[(（][^()（）]*[)）]/gu, ""))
  const telling = plain.find((text) => bodyIn(text) || PHONE_LIST.test(text))
  const body = telling === undefined ? null : bodyIn(telling)
  const term = plain.map((text) => TERM.exec(text)?.[0]).find(Boolean) ?? ""
  return body && { ...body, term: term && !term.startsWith("第") ? `第${term}` : term }
}
