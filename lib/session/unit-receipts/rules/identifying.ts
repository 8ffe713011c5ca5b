import { joinKept } from "@/lib/core/imports/rules/kept"
import type { KeptColumns } from "@/lib/core/imports/schema/kept"
import { splitAnnotation } from "@/lib/core/names/rules/normalise"
import { BESIDE_NAME } from "@/lib/core/people/rules/import/entry"
import { saysNone, textOf } from "@/lib/kernel/sheets/sheet"
import type { UnitMember } from "../schema"
import type { ReceiptRow } from "./list"
import { codeOfMember } from "./sheet"

const closedUp = (text: string): string => text.replace(/[\s，,、]/gu, "")

/**
 * The cells that only serve to find somebody, where they say what the list does not. One that agrees with the list again replaces what is
 * `stored` under its heading.
 */
export function identifyingKept(row: ReceiptRow, member: UnitMember, stored: KeptColumns): KeptColumns {
  const { post, units } = member
  const known = ["", codeOfMember(member), post, ...units, ...units.map((unit) => unit + post)].map(closedUp)
  const cells = row.source.columns.flatMap(({ use, heading }, at) => {
    const text = textOf(row.line.cells[at]).trim()
    const isRunningNumber = use === "code" && /^\d{1,3}$/.test(text)
    const identifies = use === "unit" || use === "post" || (use === "code" && !isRunningNumber)
    return identifies && text !== "" && !saysNone(text) ? { heading, text } : []
  })
  const beside = { heading: BESIDE_NAME, text: splitAnnotation(row.values.name ?? "").annotation }
  const differing = [...cells, beside].filter(({ text }) => !known.includes(closedUp(text)))
  const has = (columns: KeptColumns, heading: string): boolean => columns.some((each) => each.heading === heading)
  return joinKept(
    differing,
    cells.filter(({ heading }) => has(stored, heading) && !has(differing, heading)),
  )
}
