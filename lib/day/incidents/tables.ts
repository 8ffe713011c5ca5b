import {
  binary,
  code,
  contact,
  count,
  day,
  id,
  inEvent,
  instant,
  minutes,
  named,
  of,
  perhaps,
  personal,
  prose,
  texts,
  thisTimeOnly,
  unmoved,
  whole,
} from "@/lib/kernel/tables/columns"
import { planTable, recordTable } from "@/lib/kernel/tables/table"
import { contingencyFields, incidentEntryKind, planNoteKind } from "./schema"

const plan = contingencyFields.shape

export const incidentTables = {
  ContingencyPlan: planTable(
    {
      ...inEvent,
      title: prose(plan.title),
      trigger: prose(plan.trigger),
      steps: prose(plan.steps),
      ownerId: perhaps("Participation"),
      backupId: perhaps("Participation"),
      phone: contact(plan.phone),
      reportMinutes: code(plan.reportMinutes),
      drillOn: thisTimeOnly(day(plan.drillOn)),
      drilledOn: unmoved(day(plan.drillOn)),
      version: whole,
    },
    { unique: [["eventId", "title"]] },
  ),
  ContingencyNote: recordTable({
    id,
    planId: of("ContingencyPlan"),
    kind: code(planNoteKind),
    version: whole,
    text: prose(),
    authorName: personal(),
    at: instant,
  }),
  Incident: recordTable(
    {
      ...inEvent,
      title: prose(named),
      place: prose(),
      planVersion: count,
      reportMinutes: minutes,
      taskIds: code(texts),
    },
    { internal: "reporterId" },
  ),
  IncidentEntry: recordTable(
    {
      id,
      incidentId: of("Incident"),
      kind: code(incidentEntryKind),
      at: instant,
      who: personal(),
      text: prose(),
      authorName: personal(),
      photo: code(binary.nullable().default(null)),
      correctsId: perhaps("IncidentEntry"),
    },
    { unique: [["correctsId"]] },
  ),
}
