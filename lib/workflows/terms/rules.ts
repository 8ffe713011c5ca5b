import type { DirectoryWrite } from "@/lib/core/directory/rules/import-plan"
import { PLACE_FIELDS, placeOfValues } from "@/lib/core/directory/rules/member-values"
import { isLedByOffice } from "@/lib/core/directory/rules/ranked-members"
import type { BodyHead, BodyMemberRow, MemberPlace } from "@/lib/core/directory/schema/body"
import { withOrdinal, yearOf } from "@/lib/core/events/rules/series"
import { bareName, retitle, TERM_IN_TITLE } from "@/lib/core/events/rules/terms"
import { placeOf, titleIn, unitPartOf } from "@/lib/core/rank/rules/titles"
import { chineseNumber, numberOf } from "@/lib/kernel/chinese-number"
import { pick } from "@/lib/kernel/pick"

/** What a row's person is in the new term. A delegation stays unless the file has a column for it. */
export function placeInTerm({ listed, values, changes }: DirectoryWrite): MemberPlace {
  const fields = PLACE_FIELDS.filter((field) => changes.some((change) => change.field === field))
  return placeOfValues(listed ? { ...listed, ...pick(values, fields) } : values)
}

/** The name that is proposed for the next term: 第十七届 → 第十八届. "" where it cannot be counted on. */
export function nextTermName(term: string): string {
  const numeral = TERM_IN_TITLE.exec(term)?.[0].replace(/[第届]/gu, "")
  if (!numeral) return ""
  return term.replace(
    numeral,
    /\d/.test(numeral) ? String(Number(numeral) + 1) : chineseNumber(Number(numberOf(numeral)) + 1),
  )
}

type Titled = { readonly kind: string; readonly title: string }

/** Gives meetings, in their order, the new term and numbers from 1. Each kind, and each year that titles name, has its own count. */
export function renumber<Row extends Titled>(
  rows: readonly Row[],
  from: string,
  to: string,
): (Row & { number: number })[] {
  const counts = new Map<string, number>()
  return rows.map((row) => {
    const series = `${row.kind} ${yearOf(row.title)}`
    const number = (counts.get(series) ?? 0) + 1
    counts.set(series, number)
    return { ...row, number, title: withOrdinal(retitle(row.title, from, to), number) }
  })
}

type Member = Pick<BodyMemberRow, "personId" | "role">

/** Who chairs in another term. The chair goes with the role, or else to the first member. Somebody who was no member keeps it. */
export function chairInTerm(chair: string, before: readonly Member[], after: readonly Member[]): string {
  const former = before.find(({ personId }) => personId === chair)
  if (!former) return chair
  const holders = after.filter(({ role }) => role === former.role)
  return (holders.find(({ personId }) => personId === chair) ?? holders[0] ?? after[0])?.personId ?? ""
}

/** True if a member's own post names the body, is just their role in it, or makes them one of its leaders. */
export function hasPostIn(body: BodyHead, { unit, post, role }: BodyMemberRow): boolean {
  const name = bareName(body).toLowerCase()
  const place = placeOf(body.name)
  if (post === "") return false
  if (name !== "" && (unit + post).toLowerCase().includes(name)) return true
  if (unit === "" && post === role) return true
  return isLedByOffice(body.kind) && titleIn(post, unitPartOf(unit, place, "other"), place) !== null
}
