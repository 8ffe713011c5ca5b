import { code, instant, of, personal, prose, thisTimeOnly, whole } from "@/lib/kernel/tables/columns"
import { planTable, recordTable } from "@/lib/kernel/tables/table"
import { printedMarks, runContent, runPress } from "./schema"

const press = runPress.shape

export const runSheetTables = {
  RunSheet: planTable(
    { meetingId: of("Meeting"), content: prose(runContent), printed: thisTimeOnly(code(printedMarks.default({}))) },
    { key: ["meetingId"], internal: "revision", onlyWithPersonalData: true },
  ),
  RunMark: recordTable(
    {
      meetingId: of("Meeting"),
      number: whole,
      nonce: code(press.nonce),
      kind: code(press.kind),
      stepId: code(press.stepId),
      minutes: code(press.minutes),
      at: instant,
      authorName: personal(),
    },
    { partOf: "RunSheet", key: ["meetingId", "number"] },
  ),
}
