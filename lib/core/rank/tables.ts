import { id, of } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const rankTables = {
  LeaderRank: localTable(
    { id, personId: of("Person") },
    {
      belongsTo: "office",
      internal: "position title",
      ignoresChange: "It holds beyond one event, and a late change is about one event.",
    },
  ),
}
