import { factId } from "@/lib/core/notices/schema/heard"
import { markCopied, recordHeard } from "@/lib/core/notices/store/heard"
import type { Tx } from "@/lib/platform/db"
import type { HandLine, SharedText } from "../schema"

/**
 * A group's text can tell a part of a fact, such as the new time of a ride to somebody who also changes buses. The fact still waits,
 * and from now on its reader may believe that part too.
 */
export async function recordHeardInGroup(
  tx: Tx,
  readers: readonly HandLine[],
  { leftFor }: SharedText,
  now: Date,
): Promise<void> {
  for (const line of readers) {
    const values = leftFor(line).flatMap(({ besideGroup, heardInGroup }) => (besideGroup && heardInGroup) || [])
    const rows = line.heard.filter((row) => values.some((value) => factId(value) === factId(row)))
    const newest = rows.at(-1)
    if (!newest) continue
    await markCopied(tx, [[line.participationId, rows]], "unsure")
    await recordHeard(tx, newest.round, [[line.participationId, values]], now)
  }
}
