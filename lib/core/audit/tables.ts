import { once, personal, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const auditTables = {
  AuditEntry: localTable(
    { eventId: once("Event"), actorName: personal(), subjectTitle: prose(), before: prose(), after: prose() },
    {
      belongsTo: "office",
      internal: "id at actorId action subjectKind subjectId address salt erased",
      notSearched: "Entries about the person are emptied whole, so that the chain stays provable.",
    },
  ),
  AuditSeal: localTable(
    {},
    {
      belongsTo: "office",
      key: ["number"],
      internal: "number sealedAt after through count entries digest hash removedAt",
    },
  ),
}
