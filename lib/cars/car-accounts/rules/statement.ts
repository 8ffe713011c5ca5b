import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import type { Entry } from "../schema/money"
import { standingEntries, sumOf } from "./entries"

/** What a line of a statement posts. `shares`: the entries that it is about, of which `entry` is the first. */
export type StatementItem = {
  readonly entry: Entry
  readonly shares: readonly Entry[]
  readonly fen: number
  /** False for an amount that has been corrected since, and for its correction. */
  readonly stands: boolean
  /** Of a correction: the amount at the month's end, and the last entry that has changed it. */
  readonly corrects?: { readonly was: number; readonly by: Entry }
}

const itemOf = (shares: readonly Entry[], stands: boolean): StatementItem[] =>
  shares.slice(0, 1).map((entry) => ({ entry, shares, stands, fen: sumOf(shares) }))

/**
 * One payer's entries of a month as the items of its statement. A trip, an allowance or an entry by hand stands once, with its final
 * amount. Only what was changed after the month's end keeps the amount that it had then, and has its correction below the month.
 * `byShare`: each request of a trip is an item.
 */
export function statementItems(entries: readonly Entry[], zone: Zone, byShare: boolean): StatementItem[] {
  const isInTime = ({ at, day }: Entry): boolean => dayOf(fromMinutes(at), zone).slice(0, 7) <= day.slice(0, 7)
  const things = groupedBy(entries, ({ id, kind, tripId, requestId, reversesId }) =>
    tripId ? `${tripId} ${byShare ? requestId : ""}` : kind === "GRANT" ? kind : (reversesId ?? id),
  )
  const items = [...things.values()].flatMap((own): StatementItem[] => {
    const final = standingEntries(own)
    const [closed] = itemOf(standingEntries(own.filter(isInTime)), false)
    if (!closed || closed.fen === sumOf(final)) return itemOf(final, true)
    const by = own.reduce((last, entry) => (entry.at >= last.at ? entry : last))
    return [closed, { ...closed, fen: sumOf(final) - closed.fen, corrects: { was: closed.fen, by } }]
  })
  const isGrant = ({ entry }: StatementItem): number => Number(entry.kind === "GRANT")
  return [
    ...items
      .filter(({ corrects }) => !corrects)
      .sort((a, b) => a.entry.day.localeCompare(b.entry.day) || isGrant(b) - isGrant(a)),
    // Refunds come first, so that no balance between two corrections is an overdraft that never was.
    ...items.filter(({ corrects }) => corrects).sort((a, b) => Math.sign(b.fen) - Math.sign(a.fen)),
  ]
}
