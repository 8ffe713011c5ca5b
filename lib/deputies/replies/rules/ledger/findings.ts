import { countPeriod } from "@/lib/core/office/rules/count-period"
import { LEGAL_HARD_PERIOD, LEGAL_PERIOD } from "../../schema/kinds"
import { worstOf } from "./cells"
import type { LedgerItem, LedgerPart } from "./read"

/** A unit's part of an item with its last day, as it stood on some day: a later reply and its rating are not there yet. */
type CountedPart = Pick<LedgerPart, "unit" | "answeredOn" | "rating"> & { due: string; provisional: boolean }
type LedgerFinding = { readonly item: LedgerItem; readonly parts: readonly CountedPart[] }

export const LEDGER_FINDINGS = ["late", "overdue", "again"] as const
export type LedgerFindings = Record<(typeof LEDGER_FINDINGS)[number], LedgerFinding[]> & {
  total: number
  answered: number
  /** How many items have a reply that is dated after the day. */
  answeredLater: number
}

function countedOn(part: LedgerPart, day: string): CountedPart[] {
  const { unit, handedOn, due, hard } = part
  if (handedOn === null) return []
  const last =
    typeof due === "string"
      ? { due, provisional: false }
      : countPeriod(handedOn, due ?? (hard ? LEGAL_HARD_PERIOD : LEGAL_PERIOD))
  const isLater = part.answeredOn !== null && part.answeredOn > day
  const reply = isLater
    ? { answeredOn: null, rating: null }
    : { answeredOn: part.answeredOn, rating: worstOf(part.attitude, part.rating) }
  return [{ unit, due: last.due, provisional: last.provisional, ...reply }]
}

/** What a ledger shows on a day. An item is answered when each of its units has replied; one unit is enough for a finding. */
export function ledgerFindings(items: readonly LedgerItem[], day: string): LedgerFindings {
  const counted = items.map((item) => ({ item, parts: item.parts.flatMap((part) => countedOn(part, day)) }))
  const where = (holds: (part: CountedPart) => boolean): LedgerFinding[] =>
    counted.map(({ item, parts }) => ({ item, parts: parts.filter(holds) })).filter(({ parts }) => parts.length > 0)
  return {
    total: items.length,
    answered: counted.filter(({ parts }) => parts.length > 0 && parts.every(({ answeredOn }) => answeredOn)).length,
    answeredLater: items.filter(({ parts }) => parts.some(({ answeredOn }) => answeredOn && answeredOn > day)).length,
    late: where(({ answeredOn, due }) => answeredOn !== null && answeredOn > due),
    overdue: where(({ answeredOn, due }) => answeredOn === null && day > due),
    again: where(({ rating }) => rating === "dissatisfied"),
  }
}
