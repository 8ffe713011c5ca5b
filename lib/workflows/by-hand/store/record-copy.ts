import type { HeardRow, TextKind } from "@/lib/core/notices/schema/heard"
import { markCopied, markUnheard } from "@/lib/core/notices/store/heard"
import type { Tx } from "@/lib/platform/db"
import { withoutUnheardChanges } from "@/lib/workflows/publishing/queries/news"

function unheardAmong(rows: readonly HeardRow[]): HeardRow[] {
  const kept = withoutUnheardChanges(rows)
  return rows.filter((row) => !kept.some(({ round, key }) => round === row.round && key === row.key))
}

/** Marks the facts of a copied text as possibly heard. What changed before the first copy of a first notice never becomes news. */
export async function recordCopy(
  tx: Tx,
  people: readonly (readonly [string, readonly HeardRow[]])[],
  kind: TextKind | "unsure",
): Promise<void> {
  await markUnheard(
    tx,
    people.map(([id, rows]) => [id, unheardAmong(rows)] as const),
  )
  await markCopied(tx, people, kind)
}
