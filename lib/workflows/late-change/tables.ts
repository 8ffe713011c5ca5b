import { account, inEvent, personal, prose } from "@/lib/kernel/tables/columns"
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
}
