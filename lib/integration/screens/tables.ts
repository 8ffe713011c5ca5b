import { cascading, id, perhaps, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const screenTables = {
  Screen: localTable(
    { id, name: prose(), roomId: cascading(perhaps("Room")), venueId: cascading(perhaps("Venue")) },
    { belongsTo: "office", unique: [["tokenHash"]], internal: "tokenHash withBookings" },
  ),
}
