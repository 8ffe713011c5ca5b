import { readEventRows } from "@/lib/events/queries/rows"
import { fileColumnsOf, type Rows, type Tables } from "@/lib/kernel/tables/table"
import type { Facts } from "@/lib/nouns/schema/facts"
import type { Tx } from "@/lib/platform/db"

/** The rows that one noun's facts read, with their revisions. `tables`: those and all that lead them to the event. */
export function rowsOfFacts<All extends Tables>(
  tables: All,
  { reads }: Pick<Facts, "reads">,
  eventId: string,
  tx: Tx,
): Promise<Rows<All>> {
  const columns = Object.entries(tables).flatMap(([name, table]): [string, readonly string[]][] => {
    const wanted = reads[name]
    const revision = table.internal === "revision" ? ["revision"] : []
    if (!wanted) return []
    return [[name, wanted === "all" ? [...fileColumnsOf(table).map((column) => column.name), ...revision] : wanted]]
  })
  return readEventRows(tables, eventId, { columns: Object.fromEntries(columns), tx })
}
