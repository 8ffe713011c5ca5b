import { mayStandFor } from "@/lib/core/names/rules/unit-names"
import type { PersonValues } from "../../schema/fields"
import { readPasted } from "./pasted"

export type GivenName = Pick<PersonValues, "name" | "post" | "phone" | "email" | "sex">

/** Reads the one person whom a unit names: 张三 副局长 13800000001. Null unless all of the text is read. */
export function readGivenName(text: string, unit: string): GivenName | null {
  const line = text.replace(unit, " ").replace(/^[\s,，:：\-–—]+|[\s,，。]{1,40}$/gu, "")
  const {
    entries: [entry, second],
    unread,
  } = readPasted([line], "DEPUTY")
  if (!entry || second || unread.length > 0 || entry.row.isStopped || entry.isAway) return null
  if (entry.furtherPhones.length > 0 || entry.row.problems.some(({ field }) => field === "phone" || field === "email"))
    return null
  const { name, post, duty, remark, phone, email, sex, unit: section } = entry.values
  if (name === "" || /\d{5}/.test(remark)) return null
  // The unit is known, so all other words describe the post.
  const words = [
    mayStandFor(section, unit) ? "" : section,
    post || duty,
    remark,
    ...entry.kept.map((kept) => kept.text),
  ]
  return { name, phone, email, sex, post: words.filter(Boolean).join(" ") }
}
