import { groupedBy } from "@/lib/kernel/grouped"
import type { Finding } from "../schema"

type Waivable = Finding & { readonly waived?: object | null }

/** Findings with one cause together, in the order of the first of each. Waived ones stand alone. */
export const byCause = <T>(all: readonly T[], findingOf: (item: T) => Waivable): T[][] => [
  ...groupedBy(all, (item) => {
    const { cause, key, waived } = findingOf(item)
    return waived ? key : (cause ?? key)
  }).values(),
]

/** A list shows this many findings, and the rest on request. */
export const OPEN_FINDINGS = 7

/** So many findings of one cause are still read one by one where they are worked off. */
const FEW = 3

/** The lines of a list to work from: the first finding of a cause with the `others`, but each of a few by itself. */
export const linesByCause = <F extends Waivable>(findings: readonly F[]): { finding: F; others: F[] }[] =>
  byCause(findings, (finding) => finding).flatMap((group) =>
    group.length > FEW
      ? { finding: group[0] as F, others: group.slice(1) }
      : group.map((finding) => ({ finding, others: [] })),
  )
