import { prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const importTables = {
  ImportAnswer: localTable(
    { question: prose(), answer: prose() },
    { belongsTo: "office", unique: [["list", "question"]], internal: "id list" },
  ),
}
