import { label } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const officeTables = {
  OfficeSettings: localTable({ settings: label() }, { belongsTo: "office", internal: "id updatedAt" }),
  BackupRun: localTable({}, { belongsTo: "office", internal: "id startedAt finishedAt host file bytes error" }),
  BackupCopy: localTable({}, { belongsTo: "office", key: ["way"], internal: "way place madeAt error" }),
  RestoreHold: localTable(
    {},
    { belongsTo: "office", internal: "id backupMadeAt restoredAt knowsSent alreadySent sentLater erasedAgain" },
  ),
  SentBeforeRestore: localTable({}, { belongsTo: "office", key: ["digest"], internal: "digest until" }),
  Erasure: localTable({}, { belongsTo: "office", internal: "id byRule" }),
}
