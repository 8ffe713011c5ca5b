import type { AnyRow } from "@/lib/core/imports/rules/row"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { withoutEnd } from "@/lib/kernel/gaps"
import { OF_RELATIVE } from "./death"
import type { Row } from "./details"
import { retirementIn } from "./list"

/** A mobile or fixed number, with its label and brackets. */
const PHONE =
  /[（(]?(?:(?:联系)?电话|手机号?|座机|宅电)?[:：]? ?(?<![\d-])(1[3-9]\d[ -]?\d{4}[ -]?\d{4}|(?:0\d{2,3}[ -]?)?[2-9]\d{6,7})(?![\d号室-])[)）]?/gu

/** A number that follows a relative (儿子电话…) is not the person's own, and stays. */
function takePhones(row: Row): void {
  const { address = "", phone = [] } = row.values
  const written: string[] = []
  const rest = address.replace(PHONE, (whole: string, number: string, at: number) => {
    if (OF_RELATIVE.test(address.slice(Math.max(0, at - 2), at))) return whole
    written.push(number)
    return " "
  })
  if (written.length === 0) return
  const position = row.source.columns.findIndex(({ use }) => use === "address")
  const numbers = written.flatMap(
    (text) => (row.source.read(row as AnyRow, "phone", text, position) as string[] | undefined) ?? [],
  )
  const home = withoutEnd(rest.replace(/\s+/gu, " ").replace(/^[ ，,；;、/]+/u, ""), /[ ，,；;、/]/u)
  row.values.address = home || undefined
  row.values.phone = [...new Set([...phone, ...numbers])]
  row.show("address", [home])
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
