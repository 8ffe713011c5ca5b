import { account, inEvent, of, once, perhaps, personal, prose } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"
import { lateChangeWithout } from "./rules/erased"

export const lateChangeTables = {
  LateChange: localTable(
    {
      ...inEvent,
      subjectName: personal(),
      record: { ...prose(), erase: lateChangeWithout },
      before: prose(),
      byName: account(),
      undoneByName: account(),
    },
    { internal: "at byId undoneAt" },
  ),
  Cover: localTable(
    {
      ...inEvent,
      holderId: of("Participation"),
      standInId: perhaps("Participation"),
      meetingId: once("Meeting"),
      name: prose(),
      memo: prose(),
    },
    { internal: "handler key at changeId" },
  ),
}
