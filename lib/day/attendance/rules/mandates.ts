import { groupedBy } from "@/lib/kernel/grouped"

/**
 * The first brings a deputy into office, and the next five end it (代表法 art. 62). The last two stop and resume the exercise of
 * their duties, while the mandate goes on (art. 61).
 */
export const MANDATE_CAUSES = [
  "elected",
  "resigned",
  "transferred",
  "died",
  "recalled",
  "ended",
  "suspended",
  "resumed",
] as const
export type DatedMandate = { readonly participationId: string; readonly cause: string; readonly at: Date }

const isOfDuties = ({ cause }: DatedMandate): boolean => cause === "suspended" || cause === "resumed"
const byTime = (a: DatedMandate, b: DatedMandate): number => a.at.getTime() - b.at.getTime()

/** The listed deputies who are not in office at an instant: no longer, or not yet. */
export function outOfOffice(changes: readonly DatedMandate[], at: Date): Set<string> {
  const inTime = changes.filter((change) => !isOfDuties(change)).sort(byTime)
  const out = new Set<string>()
  for (const [id, own] of groupedBy(inTime, (change) => change.participationId)) {
    const last = own.findLast((change) => change.at <= at)
    if (last ? last.cause !== "elected" : own[0]?.cause === "elected") out.add(id)
  }
  return out
}

/** 暂时停止执行代表职务: the deputies who hold their mandate at an instant, and may not take part in meetings. */
export function suspendedAt(changes: readonly DatedMandate[], at: Date): Set<string> {
  const out = outOfOffice(changes, at)
  const past = changes.filter((change) => change.at <= at && !out.has(change.participationId)).sort(byTime)
  const newest = new Map(past.map(({ participationId, cause }) => [participationId, cause]))
  return new Set([...newest].filter(([, cause]) => cause === "suspended").map(([id]) => id))
}

/** 实有代表: the number the event states, or else its listed deputies, without those who are out of office. */
export const deputiesInOffice = (stated: number | null, listedDeputies: number, out: ReadonlySet<string>): number =>
  Math.max(0, (stated ?? listedDeputies) - out.size)
