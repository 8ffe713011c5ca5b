import { account, code, inEvent, instant, moment, named, prose } from "@/lib/kernel/tables/columns"
import { recordTable } from "@/lib/kernel/tables/table"

export const findingTables = {
  Waiver: recordTable(
    {
      ...inEvent,
      findingKey: code(named),
      reason: prose(),
      userId: code(),
      userName: account(),
      createdAt: instant,
      until: moment,
    },
    { unique: [["eventId", "findingKey"]], internal: "members" },
  ),
}
