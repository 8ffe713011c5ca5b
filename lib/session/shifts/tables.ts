import { z } from "zod"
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
} from "@/lib/kernel/tables/columns"
import { planTable, recordTable } from "@/lib/kernel/tables/table"
import { DAY_KINDS, DUTY_ROLES, POST_ROLE, ROTA_LIMITS } from "./schema"

export const shiftTables = {
  DutyShift: planTable(
    {
      ...inEvent,
      role: choice([...DUTY_ROLES, POST_ROLE]),
      startsAt: instant,
      endsAt: instant,
      holderId: perhaps("Participation"),
      plannedAs: choice([...DAY_KINDS, ""]),
      swapWithId: thisTimeOnly(perhaps("DutyShift")),
      swapped: thisTimeOnly(flag),
      takenAt: thisTimeOnly(moment),
      note: thisTimeOnly(prose()),
      incidentIds: thisTimeOnly(code(texts)),
      post: prose(),
      place: prose(),
      instructions: prose(),
      needed: code(z.int().min(1).max(ROTA_LIMITS.needed).default(1)),
      meetingId: { ...perhaps("Meeting"), loose: true },
      meetingStartsAt: moment,
      meetingEndsAt: moment,
      inMeetingRoom: flag,
      opensDesk: flag,
      cancelled: flag,
    },
    { internal: "revision", onlyWithPersonalData: true },
  ),
  ShiftHolder: planTable(
    {
      shiftId: of("DutyShift"),
      participationId: of("Participation"),
      askedAt: thisTimeOnly(moment),
      confirmedAt: thisTimeOnly(moment),
      remindedAt: thisTimeOnly(moment),
    },
    { key: ["shiftId", "participationId"], onlyWithPersonalData: true },
  ),
  ShiftHelper: planTable({ participationId: of("Participation") }, { key: ["participationId"] }),
  Rota: planTable({ eventId: of("Event"), sentAt: thisTimeOnly(moment), allowsSignUp: flag }, { key: ["eventId"] }),
  DutyLeave: recordTable({ id, participationId: of("Participation"), startsAt: instant, endsAt: instant }),
}
