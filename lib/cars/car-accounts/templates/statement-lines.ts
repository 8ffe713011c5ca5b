import { fromMinutes } from "@/lib/kernel/interval"
import { listed } from "@/lib/kernel/listed"
import { shortDay } from "@/lib/kernel/zoned"
import type { Statements, UnrecordedTrip } from "../queries/allowances"
import type { Statement } from "../rules/allowance"
import { type StatementItem, statementItems } from "../rules/statement"
import type { Wording } from "./slips"
import { itemText } from "./words"

type StatementLine = StatementItem & { balance: number; ticket: string; text: string }

/**
 * The lines of one payer's month, each with the balance after it. The screen, the paper and the personal page show the same. A
 * spreadsheet has a line for each request of a trip.
 */
export function statementLines(
  { entries, opening }: Statement,
  { trips, zone }: Pick<Statements, "trips" | "zone">,
  { t, locale, format }: Pick<Wording, "t" | "locale"> & { readonly format?: "pdf" | "xlsx" },
): StatementLine[] {
  let balance = opening
  return statementItems(entries, zone, format === "xlsx").map((item) => {
    const trip = trips.get(item.entry.tripId ?? "")
    balance += item.fen
    return { ...item, balance, ticket: trip?.ticket ?? "", text: itemText(t, item, trip, zone, locale) }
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
