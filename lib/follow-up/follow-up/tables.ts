import { keptColumns } from "@/lib/core/imports/schema/kept"
import { account, cascading, code, id, of, perhaps, personal, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

const office = { belongsTo: "office" } as const

export const followUpTables = {
  FollowUpItem: localTable(
    {
      id,
      ledgerNumber: code(),
      title: prose(),
      demand: prose(),
      sourceText: prose(),
      askerId: perhaps("Person"),
      askerName: personal(),
      supervisorId: of("User"),
      unitId: of("Unit"),
      ownerId: perhaps("Person"),
      ownerName: personal(),
      keptColumns: personal(keptColumns),
    },
    {
      ...office,
      unique: [["year", "number"]],
      internal: `year number sourceKind sourceId sourcePath answerPath linkPath handedOn knownOn state assignedOn acceptedOn firstDue due
        extensions askedDue progressOn returned doneOn endedOn lookAgainOn ending closedById remindedAt createdAt changedAt revision`,
    },
  ),
  FollowUpStep: localTable(
    {
      id,
      itemId: of("FollowUpItem"),
      byName: personal(),
      byPersonId: perhaps("Person"),
      text: prose(),
      evidence: prose(),
      reply: prose(),
      approver: personal(),
      unitId: perhaps("Unit"),
      ownerId: perhaps("Person"),
      ownerName: personal(),
    },
    {
      ...office,
      unique: [["itemId", "position"]],
      internal: "position kind day knownOn at byUserId due counting firstDue announced imported selfApproved",
    },
  ),
  FollowUpFile: localTable({ id, stepId: of("FollowUpStep"), name: prose() }, { ...office, internal: "bytes sender" }),
  FollowUpHelper: localTable(
    { id, itemId: of("FollowUpItem"), unitId: perhaps("Unit"), personId: cascading(perhaps("Person")) },
    { ...office, internal: "due answeredOn fromOn untilOn" },
  ),
  FollowUpCheckPoint: localTable(
    { id, itemId: of("FollowUpItem"), text: prose() },
    { ...office, internal: "day fromOn untilOn" },
  ),
  FollowUpCircular: localTable(
    { title: prose(), addressee: prose(), opening: prose(), remarks: prose(), demands: prose(), issuedBy: account() },
    {
      ...office,
      key: ["month"],
      internal: "month day number issuedAt authorIds selfApproved countsSuggestions excusedIds revision",
    },
  ),
}
