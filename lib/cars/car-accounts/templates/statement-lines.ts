import { groupedBy } from "@/lib/kernel/grouped"
import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { shortDay } from "@/lib/kernel/zoned"
import type { Statements, UnrecordedTrip } from "../queries/allowances"
import type { Statement } from "../rules/allowance"
import { standingEntries, sumOf } from "../rules/entries"
import type { Entry } from "../schema/money"
import type { Wording } from "./slips"
import { entryText } from "./words"

type StatementLine = { entry: Entry; stands: boolean; fen: number; balance: number; ticket: string; text: string }

/**
 * The lines of one payer's month, each with the balance after it. The screen, the paper and the personal page show the same: shares of
 * one trip that read alike are one line. A spreadsheet has every entry.
 */
export function statementLines(
  { entries, opening }: Statement,
  trips: Statements["trips"],
  { t, locale, format }: Pick<Wording, "t" | "locale"> & { readonly format?: "pdf" | "xlsx" },
): StatementLine[] {
  const standing = new Set(standingEntries(entries))
  const lines = entries.map((entry) => {
    const trip = trips.get(entry.tripId ?? "")
    const stands = standing.has(entry)
    return { entry, stands, ticket: trip?.ticket ?? "", text: entryText(t, entry, trip, stands, locale) }
  })
  const alike = groupedBy(lines, ({ entry: { id, tripId, day }, stands, text }) =>
    tripId && format !== "xlsx" ? `${tripId} ${day} ${stands} ${text}` : id,
  )
  let balance = opening
  return [...alike.values()].flatMap((same) => {
    const fen = sumOf(same.map(({ entry }) => entry))
    balance += fen
    return same.slice(0, 1).map((line) => ({ ...line, fen, balance }))
  })
}

/** The sentence that says which trips a statement lacks, or none. */
export function unrecordedNotes(
  trips: readonly UnrecordedTrip[],
  { t, zone, locale }: Omit<Wording, "officeName">,
): string[] {
  const named = trips.map(({ ticket, from }) =>
    t("statement.unrecordedTrip", { ticket, day: shortDay(fromMinutes(from), zone, locale) }),
  )
  return named.length > 0 ? [t("statement.unrecorded", { trips: listed(named, locale) })] : []
}
