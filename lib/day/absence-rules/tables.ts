import { keptColumns } from "@/lib/core/imports/schema/kept"
import { account, of, once, personal, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const absenceRuleTables = {
  EnteredAttendance: localTable(
    {
      personId: of("Person"),
      eventId: once("Event"),
      meeting: prose(),
      reason: personal(),
      byName: account(),
      unused: prose(),
      keptColumns: personal(keptColumns),
    },
    {
      unique: [["personId", "date", "meeting", "eventId"]],
      internal: "id date category standing approved askedOn assumed",
    },
  ),
  AbsenceDecision: localTable(
    { personId: of("Person"), eventId: once("Event"), statement: personal(), deciders: prose(), byName: account() },
    {
      belongsTo: "office",
      internal: "id proposalKey outcome decidedOn at",
      searchedWhere: `"personId" IN (SELECT "personId" FROM "Participation" WHERE "eventId" = ANY($1))`,
    },
  ),
}
