import type { AnyRow } from "@/lib/core/imports/rules/row"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { withoutEnd } from "@/lib/kernel/gaps"
import { OF_RELATIVE } from "./death"
import type { Row } from "./details"
import { retirementIn } from "./list"

/** A mobile or fixed number, with its label and brackets, and a word in brackets behind it. */
const PHONE =
  /[（(]?(?:(?:联系)?电话|手机号?|座机|宅电)?[:：]? ?(?<![\d-])(1[3-9]\d[ -]?\d{4}[ -]?\d{4}|(?:0\d{2,3}[ -]?)?[2-9]\d{6,7})(?![\d号室-])[)）]?(?: ?[（(](\p{sc=Han}{2,4})[)）])?/gu

/** A number that follows a relative (儿子电话…) is not the person's own, and stays. One with （儿子） behind it is the family's. */
function takePhones(row: Row): void {
  const { address = "", phone = [] } = row.values
  const written: string[] = []
  const ofFamily: string[] = []
  const rest = address.replace(PHONE, (whole: string, number: string, behind: string | undefined, at: number) => {
    if (OF_RELATIVE.test(address.slice(Math.max(0, at - 2), at))) return whole
    const isOfFamily = behind !== undefined && OF_RELATIVE.test(behind.slice(0, 2))
    if (isOfFamily) ofFamily.push(`${number}（${behind}）`)
    else written.push(number)
    return isOfFamily || behind === undefined ? " " : `（${behind}）`
  })
  if (written.length + ofFamily.length === 0) return
  if (ofFamily.length > 0) {
    row.values.familyPhone = [row.values.familyPhone ?? [], ofFamily].flat().join(" ")
    row.show("familyPhone", [row.values.familyPhone])
  }
  const position = row.source.columns.findIndex(({ use }) => use === "address")
  const numbers = written.flatMap(
    (text) => (row.source.read(row as AnyRow, "phone", text, position) as string[] | undefined) ?? [],
  )
  const home = withoutEnd(rest.replace(/\s+/gu, " ").replace(/^[ ，,；;、/]+/u, ""), /[ ，,；;、/]/u)
  row.values.address = home || undefined
  row.show("address", [home])
  if (written.length === 0) return
  row.values.phone = [...new Set([...phone, ...numbers])]
  row.show("phone", row.values.phone)
  row.note("address", "phone_in_address", "note")
}

/** Takes apart the cells that hold two fields: an address with a telephone number, and a post with （离休）. */
export function splitMixed(row: Row): void {
  takePhones(row)
  const remarks = [row.values.post, row.values.unit].flatMap((text = "") =>
    splitAnnotation(text).annotation.split(/[，,、]/u),
  )
  const retirement = retirementIn(remarks.filter((remark) => /^[离退]休(?:干部)?$/u.test(remark)).join())
  if (!retirement || row.values.retirement) return
  row.values.retirement = retirement
  row.show("retirement", [{ word: `veterans.retirements.${retirement}` }])
}
