import { calendarDay } from "@/lib/core/events/schema"
import {
  account,
  binary,
  cascading,
  choice,
  code,
  contact,
  day,
  flag,
  id,
  inEvent,
  instant,
  leftOut,
  moment,
  named,
  of,
  perhaps,
  personal,
  prose,
  thisTimeOnly,
  whole,
} from "@/lib/kernel/tables/columns"
import { localTable, planTable, recordTable } from "@/lib/kernel/tables/table"
import { marksWithout, rollCallMarks } from "./rules/roll-call"
import { APPROVAL_STATES, LETTER_KINDS, VISIT_KINDS } from "./schema"

const ofEvent = { eventId: of("Event") }
const oneForEvent = { key: ["eventId"] }

export const visitTables = {
  Visit: planTable(
    {
      ...ofEvent,
      kind: choice(VISIT_KINDS),
      unit: prose(named),
      purpose: prose(),
      contact: contact(),
      handlerName: personal(),
      cancelledAt: thisTimeOnly(moment),
    },
    { ...oneForEvent, internal: "revision" },
  ),
  VisitLetter: recordTable(
    {
      ...ofEvent,
      kind: choice(LETTER_KINDS),
      number: prose(),
      datedOn: day(calendarDay),
      guests: whole,
      fileName: prose(),
      file: code(binary.nullable().default(null)),
    },
    oneForEvent,
  ),
  VisitApproval: recordTable(
    {
      ...ofEvent,
      state: choice(APPROVAL_STATES),
      approverId: leftOut(perhaps("User")),
      approverName: personal(),
      askedByName: account(),
      enteredByName: account(),
      selfApproved: flag,
      opinion: prose(),
      decidedAt: moment,
      visitors: whole,
      officeFen: whole,
    },
    oneForEvent,
  ),
  VisitStop: planTable(
    {
      ...inEvent,
      title: prose(named),
      place: prose(),
      note: prose(),
      startsAt: instant,
      endsAt: instant,
      sittingId: cascading(perhaps("Sitting")),
      working: flag,
      rollCall: { ...thisTimeOnly(personal(rollCallMarks.default({}))), erase: marksWithout },
    },
    { unique: [["sittingId"]], internal: "revision" },
  ),
  VisitAttendee: planTable(
    { id, stopId: of("VisitStop"), participationId: of("Participation") },
    {
      unique: [["stopId", "participationId"]],
    },
  ),
  ReceptionStandard: localTable(
    {},
    { belongsTo: "office", key: ["validFrom"], internal: "validFrom breakfastFen lunchFen dinnerFen fewerHosts" },
  ),
}
