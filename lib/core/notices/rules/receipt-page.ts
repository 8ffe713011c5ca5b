import { matchesKey } from "@/lib/core/names/rules/search"
import type { Standing } from "@/lib/core/presence/rules/answer"
import { RECEIPT_LISTS, type ReceiptList, type ReceiptView } from "../schema/receipt-view"
import type { Reach } from "./reach"

/** Fits a screen, and a few turns of a thumb. */
const PAGE_SIZE = 20

type Listed = {
  readonly name: string
  readonly groupId: string | null
  readonly standing: Standing
  readonly reach: Reach
}

const STANDINGS: Readonly<Record<Exclude<ReceiptList, "unreachedOnly" | "all">, readonly Standing[]>> = {
  openOnly: ["unanswered", "refused"],
  askedOnly: ["asksLeave", "asksSubstitute"],
  awayOnly: ["onLeave"],
  attendsOnly: ["attends", "substituted"],
}

const isListed = (list: ReceiptList, { standing, reach }: Listed): boolean =>
  list === "all" || (list === "unreachedOnly" ? reach === "none" : STANDINGS[list].includes(standing))

export type ReceiptPage<R> = {
  readonly rows: readonly R[]
  /** The number of people in this view, on all pages. */
  readonly found: number
  readonly page: number
  readonly pages: number
  /** How many people each list has, in all groups. */
  readonly counts: Readonly<Record<ReceiptList, number>>
}

/** One page of a notice's recipients. `keyOf`: what a name is found by. A page past the end gives the last one. */
export function receiptPage<R extends Listed>(
  rows: readonly R[],
  { list, group, search, page: asked }: ReceiptView,
  keyOf: (name: string) => string,
): ReceiptPage<R> {
  const wanted = search.trim()
  const found = rows.filter(
    (row) =>
      isListed(list, row) &&
      (group === "" || row.groupId === (group === "-" ? null : group)) &&
      (wanted === "" || matchesKey(keyOf(row.name), wanted)),
  )
  const pages = Math.max(1, Math.ceil(found.length / PAGE_SIZE))
  const page = Math.min(asked, pages)
  const counts = RECEIPT_LISTS.map((name) => [name, rows.filter((row) => isListed(name, row)).length])
  return {
    rows: found.slice((page - 1) * PAGE_SIZE, page * PAGE_SIZE),
    found: found.length,
    page,
    pages,
    counts: Object.fromEntries(counts) as Record<ReceiptList, number>,
  }
}
