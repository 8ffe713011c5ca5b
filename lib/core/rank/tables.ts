import { id, of } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const rankTables = {
  LeaderRank: localTable(
    { id, personId: of("Person") },
    {
      belongsTo: "office",
      internal: "position title",
    },
  ),
}
