import { nameKey } from "@/lib/core/names/rules/normalise"
import { kindOfWord, wordsInside } from "@/lib/core/people/rules/import/words"
import { needsFrom } from "@/lib/core/people/rules/needs"
import { phrases } from "@/lib/kernel/listed"
import type { UnitMember } from "../schema"
import type { ReceiptRow } from "./list"

// What the remark of a receipt says of needs and of a substitute.

type Texts = Readonly<Record<string, string>>

/** The needs in a remark, as a list of people reads them. A filled column goes first. */
export function needsInRemark(row: ReceiptRow, { remark = "" }: Texts, { reply }: UnitMember): Texts {
  const needs = needsFrom(remark)
  const found: Record<string, string> = {}
  for (const field of ["diet", "wheelchair", "companions"] as const) {
    // The downloaded form repeats a stored reply, in which the field may have been left empty on purpose.
    const isLeftEmpty = row.hasColumn(field) && reply?.remark === remark && !reply[field]
    if (!needs[field] || row.values[field] !== undefined || isLeftEmpty) continue
    const value = field === "wheelchair" ? "yes" : String(needs[field])
    row.show(field, [field === "companions" ? value : { word: `unitReceipts.values.${value}` }])
    found[field] = value
  }
  return found
}

const SPEAKS_OF_SUBSTITUTE = /委托|[代替]会|代[为替]/u
const NAMES_SUBSTITUTE =
  /(?:由|委托|委派|改派)([^，,；;。由]{2,24}?)(?:同志)?(?:代[为替]|[代替]会|参[加会]|出席|列席)|(?:委托|(?:代会|替会|受托)人[:：]?)([^，,；;。]{2,24})/u

/** `reason`: the clauses that stand before the substitute. `phone`: by it they are known again if they are on the list. */
export type Substitute = {
  readonly name: string
  readonly post: string
  readonly reason: string
  readonly phone?: string
}

/** 因病请假，由副局长雷鸣代会. `posts`: those of the people in the file and on the list, by the keys of their names. */
export function substituteIn(text: string, posts: ReadonlyMap<string, string>): Substitute | undefined {
  const clauses = text.replace(/\s/g, "").split(/[，,；;。]/u)
  const clause = clauses.find((each) => NAMES_SUBSTITUTE.test(each)) ?? ""
  const found = NAMES_SUBSTITUTE.exec(clause)
  const who = found?.[1] ?? found?.[2]
  if (!found || !who) return undefined
  const words = who.split(/[（()）]/u).flatMap((word) => (posts.has(nameKey(word)) ? word : wordsInside(word)))
  const name = words.find((word) => posts.has(nameKey(word)) || kindOfWord(word) === "name")
  if (!name) return undefined
  const post = words.find((word) => word !== name && kindOfWord(word) === "post") ?? posts.get(nameKey(name)) ?? ""
  const before = clause.slice(0, found.index).replace(/[现特拟改]$/u, "")
  const reason = phrases([...clauses.slice(0, clauses.indexOf(clause)), before], "zh-CN")
  return { name, post, reason }
}

/** Completes an answer with the substitute of its remark, or says that the substitute is not entered. */
export function withSubstitute(row: ReceiptRow, given: Texts, substitute: Substitute | undefined): Texts {
  const { answer, substituteName, reason = "", remark = "" } = given
  if (substituteName) return {}
  if (!substitute || answer !== "SUBSTITUTE") {
    if (answer !== "ATTEND" && (substitute || SPEAKS_OF_SUBSTITUTE.test(reason + remark)))
      row.note(null, "reply_substitute_unread", "warning")
    return {}
  }
  const { name } = substitute
  const post = given.substitutePost ?? substitute.post
  if (post === "") row.note(null, "reply_substitute_post", "error", { name })
  row.show("substituteName", [name])
  row.show("substitutePost", [post])
  const substitutePhone = given.substitutePhone ?? substitute.phone ?? ""
  if (substitutePhone !== "") row.show("substitutePhone", [substitutePhone])
  return { substituteName: name, substitutePost: post, substitutePhone, reason: reason || substitute.reason }
}
