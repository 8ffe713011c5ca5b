import { account, of, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const undoStepTables = {
  Step: localTable(
    { eventId: of("Event"), words: prose(), data: prose(), byName: account(), undoneByName: account() },
    {
      internal: "id area planId at byId touched undoneAt undoneById",
      notSearched: "Steps that name the person are deleted, so that none brings them back.",
    },
  ),
  RowChange: localTable(
    { was: prose(), becomes: prose() },
    {
      belongsTo: "office",
      internal: "id transactionId tableName ofPlan",
      notSearched: "Its rows never outlast their transaction.",
    },
  ),
}
