import { keptColumns } from "@/lib/core/imports/schema/kept"
import {
  author,
  choice,
  code,
  flag,
  id,
  instant,
  label,
  moment,
  named,
  of,
  personal,
  prose,
} from "@/lib/kernel/tables/columns"
import { planTable, recordTable } from "@/lib/kernel/tables/table"
import { AGENT_ROLES, callResult, unitReply } from "./schema"

export const unitTables = {
  UnitAgent: planTable(
    { eventId: of("Event"), unit: label(named), role: choice(AGENT_ROLES), participationId: of("Participation") },
    { key: ["eventId", "unit", "role"], onlyWithPersonalData: true },
  ),
  UnitReply: recordTable(
    {
      participationId: of("Participation"),
      content: personal(unitReply),
      authorName: personal(),
      at: instant,
      presenceId: code(),
      yieldsToId: code(),
      adopted: flag,
      keptColumns: personal(keptColumns),
    },
    { key: ["participationId"] },
  ),
  PhoneCall: recordTable({
    id,
    recipientId: of("NoticeRecipient"),
    result: code(callResult),
    note: prose(),
    nextAt: moment,
    ...author,
    at: instant,
  }),
}
