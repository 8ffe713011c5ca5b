import { groupedBy } from "@/lib/kernel/grouped"

/** The first brings a deputy into office; the others end it (代表法 art. 62). */
export const MANDATE_CAUSES = ["elected", "resigned", "transferred", "died", "recalled", "ended"] as const
export type DatedMandate = { readonly participationId: string; readonly cause: string; readonly at: Date }

/** The listed deputies who are not in office at an instant: no longer, or not yet. */
export function outOfOffice(changes: readonly DatedMandate[], at: Date): Set<string> {
  const inTime = [...changes].sort((a, b) => a.at.getTime() - b.at.getTime())
  const out = new Set<string>()
  for (const [id, own] of groupedBy(inTime, (change) => change.participationId)) {
    const last = own.findLast((change) => change.at <= at)
    if (last ? last.cause !== "elected" : own[0]?.cause === "elected") out.add(id)
  }
  return out
}

/** 实有代表: the number the event states, or else its listed deputies, without those who are out of office. */
export const deputiesInOffice = (stated: number | null, listedDeputies: number, out: ReadonlySet<string>): number =>
  Math.max(0, (stated ?? listedDeputies) - out.size)
