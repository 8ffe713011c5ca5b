import { z } from "zod"
import { WORK_AREAS } from "@/lib/core/findings/schema/areas"
import { keptColumns } from "@/lib/core/imports/schema/kept"
import {
  binary,
  cascading,
  choice,
  code,
  flag,
  id,
  inEvent,
  instant,
  instantOf,
  leftOut,
  moment,
  named,
  of,
  once,
  perhaps,
  personal,
  prose,
  thisTimeOnly,
} from "@/lib/kernel/tables/columns"
import { localTable, planTable, recordTable } from "@/lib/kernel/tables/table"
import { taskRecord, typedDue } from "./schema"

const task = taskRecord.shape
const sentAt = thisTimeOnly(moment)
/** The id of a row that may be gone, or null. */
const formerly = (table: string) => thisTimeOnly({ ...perhaps(table), loose: true })
const leads = {
  ownerId: perhaps("Participation"),
  backupId: perhaps("Participation"),
  leaderId: perhaps("Participation"),
}

export const taskTables = {
  Task: planTable(
    {
      ...inEvent,
      title: prose(task.title),
      standard: prose(task.standard),
      meetingId: cascading(perhaps("Meeting")),
      ...leads,
      startsAt: instantOf(task.startsAt),
      dueAt: instantOf(task.dueAt),
      priority: code(task.priority),
      area: code(task.area),
      stage: code(task.stage),
      proof: code(task.proof),
      afterIds: code(task.afterIds),
      position: code(task.position),
      kind: code(task.kind),
      leadDays: code(task.leadDays),
      leadMinutes: code(task.leadMinutes),
      status: code(task.status),
      result: thisTimeOnly(personal(task.result)),
      assignedAt: instantOf(task.assignedAt),
      acceptedAt: thisTimeOnly(instantOf(task.acceptedAt)),
      doneAt: thisTimeOnly(instantOf(task.doneAt)),
      doneBy: thisTimeOnly(personal()),
      needsAccepting: code(z.boolean().default(true)),
      sentAt,
      dueSoonRemindedAt: sentAt,
      unacceptedRemindedAt: sentAt,
      overdueRemindedAt: sentAt,
      unacceptedEscalatedAt: sentAt,
      overdueEscalatedAt: sentAt,
      doneForStart: sentAt,
      doneForRoomId: formerly("Room"),
      formerRoomId: formerly("Room"),
      formerDoneAt: sentAt,
      movedAfterFinishAt: sentAt,
      oneOff: flag,
      typedDue: leftOut(prose(typedDue.nullable())),
    },
    {
      internal: "createdAt revision assignerId wasReopened cardMoves",
      staysBehind: ({ oneOff }) => oneOff,
      nextTime: ({ ownerId }, { now }) => ({
        status: "OPEN" as const,
        needsAccepting: true,
        assignedAt: ownerId && now.toISOString(),
      }),
    },
  ),
  TaskHelper: planTable(
    { taskId: of("Task"), participationId: of("Participation") },
    { key: ["taskId", "participationId"] },
  ),
  TaskFile: recordTable({ id, taskId: of("Task"), name: prose(named), bytes: code(binary) }, { internal: "sender" }),
  AreaLead: planTable({ eventId: of("Event"), area: choice(WORK_AREAS), ...leads }, { key: ["eventId", "area"] }),
  LastReminder: localTable({ personId: once("Person"), at: instant }, { belongsTo: "office", key: ["personId"] }),
  TaskTemplate: localTable(
    { name: prose(), rows: prose(), keptColumns: personal(z.array(keptColumns)) },
    { belongsTo: "office", key: ["name"] },
  ),
}
