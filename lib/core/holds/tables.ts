import { account, once, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const ledgerTables = {
  Occupancy: localTable(
    { eventId: once("Event"), title: prose(), note: prose(), createdByName: account() },
    {
      belongsTo: "office",
      internal:
        "id subjectKind subjectId from to cause causeId role exclusive venueId tentative confidential createdById createdAt",
      searchedWhere: `"eventId" = ANY($1) OR "causeId" IN (SELECT "bookingId" FROM "BookingPerson" WHERE "personId" = ANY($2))`,
    },
  ),
}
