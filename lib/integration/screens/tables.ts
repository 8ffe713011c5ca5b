import { cascading, id, label, perhaps } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const screenTables = {
  Screen: localTable(
    { id, name: label(), roomId: cascading(perhaps("Room")), venueId: cascading(perhaps("Venue")) },
    { belongsTo: "office", unique: [["tokenHash"]], internal: "tokenHash withBookings" },
  ),
}
