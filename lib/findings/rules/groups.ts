import { groupedBy } from "@/lib/kernel/grouped"
import type { Finding } from "../schema"

/** Findings with one cause together, in the order of the first of each. Waived ones stand alone. */
export const byCause = <T>(
  all: readonly T[],
  findingOf: (one: T) => Finding & { readonly waived?: object | null },
): T[][] => [
  ...groupedBy(all, (one) => {
    const { cause, key, waived } = findingOf(one)
    return waived ? key : (cause ?? key)
  }).values(),
]
