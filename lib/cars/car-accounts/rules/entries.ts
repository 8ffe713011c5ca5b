import { type Entry, type Posting, payerKey } from "../schema/money"

type Booked = Posting & Pick<Entry, "id" | "reversesId">
export type NewEntry = Posting & Pick<Entry, "reversesId">

export const sumOf = (entries: readonly { readonly fen: number }[]): number =>
  entries.reduce((sum, { fen }) => sum + fen, 0)

/** What has been spent, above zero. */
export const costOf = (entries: readonly { readonly fen: number }[]): number => 0 - sumOf(entries)

/** The entries that count: neither reversals nor reversed. */
export function standingEntries<Row extends Booked>(entries: readonly Row[]): Row[] {
  const reversed = new Set(entries.map(({ reversesId }) => reversesId))
  return entries.filter(({ id, reversesId }) => reversesId === null && !reversed.has(id))
}

/** A reversal has the day of its entry, so that it meets the same month and the same year's allowance. */
export const reversalOf = ({ id, payer, day, fen, requestId }: Booked): NewEntry => ({
  payer,
  day,
  requestId,
  fen: 0 - fen,
  reversesId: id,
})

const keyOf = ({ payer, day, fen, requestId }: Posting): string => `${payerKey(payer)} ${day} ${fen} ${requestId}`

/** The entries to add, so that exactly `wanted` stands. What is right already stays; what is not is reversed. */
export function entriesToReach(booked: readonly Booked[], wanted: readonly Posting[]): NewEntry[] {
  const missing = wanted.filter(({ fen }) => fen !== 0)
  const reversals: NewEntry[] = []
  for (const entry of standingEntries(booked)) {
    const match = missing.findIndex((posting) => keyOf(posting) === keyOf(entry))
    if (match < 0) reversals.push(reversalOf(entry))
    else missing.splice(match, 1)
  }
  return [...reversals, ...missing.map((posting) => ({ ...posting, reversesId: null }))]
}
