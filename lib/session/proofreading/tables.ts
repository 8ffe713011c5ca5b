import { cascading, choice, inEvent, perhaps, prose } from "@/lib/kernel/tables/columns"
import { planTable } from "@/lib/kernel/tables/table"
import { WORDING_KINDS } from "./schema"

export const proofreadingTables = {
  Wording: planTable(
    { ...inEvent, meetingId: cascading(perhaps("Meeting")), kind: choice(WORDING_KINDS), text: prose() },
    {
      internal: "revision",
      onlyWithPersonalData: true,
    },
  ),
}
