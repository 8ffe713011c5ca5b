import { TERM_IN_TITLE } from "@/lib/core/events/rules/terms"
import type { Locale } from "@/lib/kernel/locale"
import { isCongressOffice, officeLocale } from "@/lib/kernel/office-profile"
import type { ListedBody } from "../schema"

const PHONE_LIST = /通讯录|电话|联系方式|联络表|花名册|工作人员/u
/** What stands before the name of a committee, or between two names. */
const BEFORE_COMMITTEE = /人民代表大会常务委员会|人民代表大会|人大常务委员会|人大|常委会|届|\P{Script=Han}/u
const COMMITTEE = /^.{2,14}?(?:工作委员会|委员会|工委)/u

const STANDING = /(?:常委会|常务委员会)(?:组成人员|委员|成员|主任|名单|名册|$)|^组成人员/u

/** The bodies that every congress has. Their names become data, and are Chinese in every language. */
const USUAL_BODY_NAMES = { standing: "常委会", chairpersons: "主任会议", congress: "人民代表大会" } as const

type Named = Omit<ListedBody, "term">
const usual = (kind: keyof typeof USUAL_BODY_NAMES): Named => ({ kind, name: USUAL_BODY_NAMES[kind] })

const ORDINARY_BODY_NAMES: Readonly<Record<Locale, Record<"chairpersons" | "committee" | "staff", string>>> = {
  "zh-CN": { chairpersons: "领导班子", committee: "委员会", staff: "工作人员" },
  en: { chairpersons: "Board", committee: "Committee", staff: "Staff" },
}

/** The bodies that an office of this kind is offered for a list. */
export const usualBodies = (): Named[] =>
  isCongressOffice()
    ? (["standing", "chairpersons", "congress"] as const).map(usual)
    : (["chairpersons", "committee", "staff"] as const).map((kind) => ({
        kind,
        name: ORDINARY_BODY_NAMES[officeLocale()][kind],
      }))

const ORDINARY_BODIES: readonly (readonly [Named["kind"], RegExp])[] = [
  [
    "committee",
    /监事会|(?:(?!届)\p{sc=Han}){2,14}?(?:委员会|领导小组)(?!.*届)|\b(?:(?!(?:the|of)\b)[a-z&]{1,20} ){0,3}committee\b/iu,
  ],
  [
    "chairpersons",
    /常务会议|党[组委]会议?|(?:总经理|.长)办公会议?|领导班子|董事会|(?:常务)?理事会|\b(?:board(?: of (?:directors|trustees|governors))?|trustees|(?:leadership|management|executive) team)\b/iu,
  ],
]

/** The body that a heading names in an office that is no congress. */
function ordinaryBodyIn(text: string): Named | null {
  if (PHONE_LIST.test(text)) return null
  for (const [kind, pattern] of ORDINARY_BODIES) {
    const name = pattern.exec(text.slice(0, 100).replace(/[_-]/g, " "))?.[0]
    if (name) return { kind, name: name.charAt(0).toUpperCase() + name.slice(1, 60) }
  }
  return null
}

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
  const body = isCongressOffice() ? bodyIn(telling ?? "") : (texts.map(ordinaryBodyIn).find(Boolean) ?? null)
  const term = plain.map((text) => TERM_IN_TITLE.exec(text)?.[0]).find(Boolean) ?? ""
  return body && { ...body, term: term && !term.startsWith("第") ? `第${term}` : term }
}
