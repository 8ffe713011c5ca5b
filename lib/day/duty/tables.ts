import {
  choice,
  code,
  flag,
  id,
  inEvent,
  instant,
  moment,
  of,
  perhaps,
  prose,
  texts,
  thisTimeOnly,
  unmoved,
} from "@/lib/kernel/tables/columns"
import { planTable, recordTable } from "@/lib/kernel/tables/table"
import { DAY_KINDS, DUTY_ROLES } from "./schema"

export const dutyTables = {
  DutyShift: planTable(
    {
      ...inEvent,
      role: choice(DUTY_ROLES),
      startsAt: instant,
      endsAt: instant,
      holderId: perhaps("Participation"),
      plannedAs: choice(DAY_KINDS),
      swapWithId: thisTimeOnly(perhaps("DutyShift")),
      swapped: thisTimeOnly(flag),
      takenAt: thisTimeOnly(moment),
      note: thisTimeOnly(prose()),
      incidentIds: thisTimeOnly(code(texts)),
    },
    { internal: "revision", onlyWithPersonalData: true },
  ),
  DutyMember: planTable(
    { participationId: of("Participation"), role: choice(DUTY_ROLES), since: unmoved(moment) },
    { key: ["participationId"] },
  ),
  DutyLeave: recordTable({ id, participationId: of("Participation"), startsAt: instant, endsAt: instant }),
}
