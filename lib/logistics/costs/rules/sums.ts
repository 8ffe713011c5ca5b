import { sumOf } from "@/lib/cars/car-accounts/rules/entries"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { type CostFigures, type CostLine, type CostPart, type CostsPart, MEETING_PARTS, QUOTA_PARTS } from "../schema"
import { dailyFen } from "./quotas"

/** The sum of the lines of these parts. */
export const fenIn = (lines: readonly Pick<CostLine, "part" | "fen">[], parts: readonly CostPart[]): number =>
  lines.filter(({ part }) => parts.includes(part)).reduce((sum, { fen }) => sum + fen, 0)

/** All that the office pays. */
export const officeFenOf = (lines: readonly CostLine[]): number => fenIn(lines, [...MEETING_PARTS, "subsidy"])

/** `capped`: the sum that the quota caps. `ceiling`: null without a quota. `over`: by how much it is exceeded, or 0. */
export function againstQuota({ lines, quota, personDays }: CostFigures) {
  const capped = fenIn(lines, QUOTA_PARTS)
  const ceiling = quota && dailyFen(quota) * personDays
  return { capped, ceiling, over: ceiling === null ? 0 : Math.max(0, capped - ceiling) }
}

/** Changes with every figure, so that nobody signs what they have not seen. */
export const figuresMark = ({ lines, quota, personDays }: CostFigures): string =>
  fingerprint(
    JSON.stringify([personDays, quota && dailyFen(quota), lines.map(({ part, title, fen }) => [part, title, fen])]),
  )

/**
 * What one more person adds to the budget, and whether the total then stays within the quota. `fillingFen`: the person is on the
 * list already, and this is the price of what they still lack. Null for an event without an account, or with a settled one.
 */
export function costOfOneMore(
  { costs }: CostsPart,
  fillingFen?: number,
): { fen: number; withinQuota: boolean | null } | null {
  if (!costs || costs.isSettled) return null
  const { budget, days, personFen } = costs
  const personDays = budget.personDays + (fillingFen === undefined ? days : 0)
  const { capped, ceiling } = againstQuota({ ...budget, personDays })
  const fen = fillingFen ?? personFen
  return { fen, withinQuota: ceiling === null ? null : capped + fen <= ceiling }
}

/** The people whom a settlement leaves out for want of a check-in: from its heads (`other`), or from its subsidies. */
export const uncheckedOf = (lines: readonly CostLine[], part: "other" | "subsidy"): CostLine[] =>
  lines.filter((line) => line.kind === "unchecked" && line.part === part)

/** The lines as they were signed, without what was corrected later. */
export const signedLines = (lines: readonly CostLine[]): CostLine[] => lines.filter(({ kind }) => kind !== "correction")

/** By how much the hotels' bills, changed since the settlement, exceed its nights and its corrections of lodging. Negative: they are lower. */
export function billDifference(settled: readonly CostLine[], present: readonly CostLine[]): number {
  const nightsOf = (lines: readonly CostLine[]): CostLine[] =>
    lines.filter(({ kind }) => kind === "nights" || kind === "unbooked")
  const billOf = (lines: readonly CostLine[]): CostLine[] => nightsOf(lines).filter(({ estimated }) => !estimated)
  if (billOf(present).length === 0 || officeFenOf(billOf(present)) === officeFenOf(billOf(settled))) return 0
  const booked = [...nightsOf(settled), ...settled.filter(({ kind }) => kind === "correction")]
  return officeFenOf(nightsOf(present)) - fenIn(booked, ["lodging"])
}

/** By how much the trips now cost more than a settlement and its corrections for them say. Negative: they cost less. */
export const fareDifference = (
  settled: readonly Pick<CostLine, "kind" | "fen" | "ofTrips">[],
  trips: readonly { readonly fen: number }[],
): number => sumOf(trips) - sumOf(settled.filter(({ kind, ofTrips }) => kind === "trips" || ofTrips))
