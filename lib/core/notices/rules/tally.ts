import type { Standing } from "@/lib/core/presence/rules/answer"

/** One receipt, or `count` equal ones. */
export type TalliedReceipt = { groupId: string | null; standing: Standing; count?: number }
export type Tally = { total: number; attends: number; away: number; asked: number; open: number }
export type GroupTally = Tally & { groupId: string | null }

const COLUMN: Record<Standing, Exclude<keyof Tally, "total">> = {
  unanswered: "open",
  refused: "open",
  attends: "attends",
  substituted: "attends",
  asksLeave: "asked",
  asksSubstitute: "asked",
  onLeave: "away",
}

export const TALLY_COLUMNS = ["total", "attends", "away", "asked", "open"] as const

const emptyTally = (): Tally => ({ total: 0, attends: 0, away: 0, asked: 0, open: 0 })

/**
 * Receipts by group, in the order of the people: total = attends + away + asked + open. An approved substitute counts
 * as attending, a requested one as asked.
 */
export function tallyByGroup(people: readonly TalliedReceipt[]): GroupTally[] {
  const groups = new Map<string | null, GroupTally>()
  for (const { groupId, standing, count = 1 } of people) {
    const tally = groups.get(groupId) ?? { groupId, ...emptyTally() }
    tally.total += count
    tally[COLUMN[standing]] += count
    groups.set(groupId, tally)
  }
  return [...groups.values()]
}

export function sumOf(tallies: readonly Tally[]): Tally {
  const sum = emptyTally()
  for (const tally of tallies) for (const key of TALLY_COLUMNS) sum[key] += tally[key]
  return sum
}

/** The delegations in which most people have not answered, at most `shown`; none where everybody has. */
export const mostOpen = <T extends GroupTally>(tallies: readonly T[], shown: number): T[] =>
  tallies
    .filter(({ open }) => open > 0)
    .sort((a, b) => b.open - a.open || b.open / b.total - a.open / a.total)
    .slice(0, shown)
