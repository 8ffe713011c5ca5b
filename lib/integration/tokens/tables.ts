import { cascading, id, of, perhaps, personal, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const tokenTables = {
  ApiToken: localTable(
    { id, userId: of("User"), name: prose() },
    {
      belongsTo: "office",
      unique: [["tokenHash"]],
      internal: "tokenHash writes privateFields areas createdAt expiresAt usedAt",
    },
  ),
  ApiCall: localTable(
    { tokenId: of("ApiToken") },
    { belongsTo: "office", key: ["tokenId", "key"], internal: "key fingerprint answer at" },
  ),
  ExternalId: localTable(
    { userId: of("User"), personId: cascading(perhaps("Person")), externalId: personal() },
    {
      belongsTo: "office",
      key: ["userId", "kind", "externalId"],
      internal: "kind rowId",
      notSearched: "that of a person is deleted with them",
    },
  ),
  ApiChange: localTable({}, { belongsTo: "office", internal: "id kind rowId scopeId at" }),
}
