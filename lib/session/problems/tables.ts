import { account, cascading, inEvent, instant, moment, of, perhaps, personal } from "@/lib/kernel/tables/columns"
import { recordTable } from "@/lib/kernel/tables/table"

export const problemTables = {
  Problem: recordTable({
    ...inEvent,
    taskId: cascading(perhaps("Task")),
    shiftId: cascading(perhaps("DutyShift")),
    participationId: of("Participation"),
    text: personal(),
    reportedAt: instant,
    answer: personal(),
    answeredAt: moment,
    answeredBy: account(),
    answerReadAt: moment,
  }),
}
