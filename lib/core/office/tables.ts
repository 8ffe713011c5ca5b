import { label } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const officeTables = {
  OfficeSettings: localTable({ settings: label() }, { belongsTo: "office", internal: "id updatedAt" }),
  BackupRun: localTable({}, { belongsTo: "office", internal: "id startedAt finishedAt host file bytes error" }),
}
