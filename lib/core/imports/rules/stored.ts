import { folded } from "@/lib/core/names/rules/folded"
import type { ImportRow } from "./row"

const QUOTED = 60

/** Warns that a cell differs from what is stored, which stays. The message gets `field`, and `stored` or the word "none". */
export function noteStored<Values>(
  row: ImportRow<Values>,
  field: keyof Values & string,
  code: string,
  stored: string | null | undefined,
): void {
  if (row.problems.some((problem) => problem.field === field && problem.code === code)) return
  const quoted = stored && stored.length > QUOTED ? `${stored.slice(0, QUOTED)}…` : stored
  row.note(field, code, "warning", { field, stored: quoted || "none" })
}

/** Whether all signs of the first text stand in the second, in their order: 县住建局 of 县住房和城乡建设局. */
function isShortFor(short: string, whole: string): boolean {
  const signs = [...folded(short)]
  let found = 0
  for (const sign of folded(whole)) if (sign === signs[found]) found += 1
  return found > 0 && found === signs.length
}

/** Warns of a delegation or unit that only helps to find a person, and is not theirs. */
export function noteBelonging(
  row: ImportRow<{ group?: string; unit?: string }>,
  field: "group" | "unit",
  ...stored: readonly string[]
): void {
  const written = row.values[field]
  if (written && stored.some(Boolean) && !stored.some((name) => isShortFor(written, name) || isShortFor(name, written)))
    noteStored(row, field, "person_stays", stored.find(Boolean))
}
