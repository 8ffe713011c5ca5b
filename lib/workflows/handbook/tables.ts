import { account, code, inEvent, of, prose, texts } from "@/lib/kernel/tables/columns"
import { localTable, planTable } from "@/lib/kernel/tables/table"
import { printedRows } from "./schema"

export const handbookTables = {
  Handbook: planTable({ eventId: of("Event"), notes: prose(), off: code(texts) }, { key: ["eventId"] }),
  AcceptedHandbookGap: localTable({ eventId: of("Event") }, { key: ["eventId", "key"], internal: "key" }),
  HandbookPrint: localTable(
    { ...inEvent, rows: prose(printedRows), userName: account() },
    { internal: "readers locale versionNumber createdAt" },
  ),
}
