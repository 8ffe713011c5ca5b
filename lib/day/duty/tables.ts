import { choice, moment, of, unmoved } from "@/lib/kernel/tables/columns"
import { planTable } from "@/lib/kernel/tables/table"
import { DUTY_ROLES } from "./schema"

export const dutyTables = {
  DutyMember: planTable(
    { participationId: of("Participation"), role: choice(DUTY_ROLES), since: unmoved(moment) },
    { key: ["participationId"] },
  ),
}
