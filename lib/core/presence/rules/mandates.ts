import { groupedBy } from "@/lib/kernel/grouped"
import { dayAfter } from "@/lib/kernel/when/days"
import { instantOf, type Zone } from "@/lib/kernel/zoned"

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
/** `inDirectory`: it follows from a membership or a death, and no event has recorded it. */
export type DatedMandate = {
  readonly participationId: string
  readonly cause: string
  readonly at: Date
  readonly inDirectory?: boolean
}
type Term = { readonly fromDay: string; readonly untilDay: string | null }

/**
 * A deputy's terms in a body, in their order, and their death as changes. A term includes its last day. The day on which the first
 * begins says nothing: it is often the day on which the list was entered.
 */
export function changesInDirectory(
  participationId: string,
  terms: readonly Term[],
  diedOn: string | null,
  zone: Zone,
): DatedMandate[] {
  const change = (cause: (typeof MANDATE_CAUSES)[number], day: string): DatedMandate[] => {
    const at = instantOf(day, "00:00", zone)
    return at ? [{ participationId, cause, at, inDirectory: true }] : []
  }
  const inLife = (cause: "ended" | "elected", day: string): DatedMandate[] =>
    diedOn === null || day < diedOn ? change(cause, day) : []
  const gaps = terms.flatMap(({ untilDay }, index) => {
    const from = untilDay && dayAfter(untilDay, 1)
    const next = terms[index + 1]?.fromDay
    return !from || from === next ? [] : [...inLife("ended", from), ...(next ? inLife("elected", next) : [])]
  })
  return [...gaps, ...(diedOn === null ? [] : change("died", diedOn))]
}

const isOfDuties = ({ cause }: DatedMandate): boolean => cause === "suspended" || cause === "resumed"
const byTime = (a: DatedMandate, b: DatedMandate): number => a.at.getTime() - b.at.getTime()

/** The listed deputies who are not in office at an instant: no longer, or not yet. The event and the directory each suffice. */
export function outOfOffice(changes: readonly DatedMandate[], at: Date): Set<string> {
  const inTime = changes.filter((change) => !isOfDuties(change)).sort(byTime)
  const out = new Set<string>()
  for (const own of groupedBy(inTime, (change) => `${change.participationId} ${change.inDirectory}`).values()) {
    const [first] = own
    const last = own.findLast((change) => change.at <= at)
    if (first && (last ? last.cause !== "elected" : first.cause === "elected")) out.add(first.participationId)
  }
  return out
}

/** 暂时停止执行代表职务: the deputies who hold their mandate at an instant, and may not take part in meetings. */
export function suspendedAt(changes: readonly DatedMandate[], at: Date): Set<string> {
  const out = outOfOffice(changes, at)
  const past = changes
    .filter((change) => !change.inDirectory && change.at <= at && !out.has(change.participationId))
    .sort(byTime)
  const newest = new Map(past.map(({ participationId, cause }) => [participationId, cause]))
  return new Set([...newest].filter(([, cause]) => cause === "suspended").map(([id]) => id))
}

/** Those who may not act as deputies at an instant, for either reason. */
export const barredAt = (changes: readonly DatedMandate[], at: Date): Set<string> =>
  new Set([...outOfOffice(changes, at), ...suspendedAt(changes, at)])

/** `barredAt` without the deaths of the directory, which are followed and named on their own. */
export function barredOnList(changes: readonly DatedMandate[], at: Date): Set<string> {
  const barred = barredAt(changes, at)
  for (const { participationId, cause, inDirectory } of changes)
    if (inDirectory && cause === "died") barred.delete(participationId)
  return barred
}

/** 实有代表: the number the event states, or else its listed deputies, without those who are out of office. */
export const deputiesInOffice = (stated: number | null, listedDeputies: number, out: ReadonlySet<string>): number =>
  Math.max(0, (stated ?? listedDeputies) - out.size)
