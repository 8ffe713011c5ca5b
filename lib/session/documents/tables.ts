import {
  account,
  choice,
  code,
  count,
  frozen,
  id,
  inEvent,
  instant,
  of,
  once,
  prose,
} from "@/lib/kernel/tables/columns"
import { localTable, recordTable } from "@/lib/kernel/tables/table"
import { RECORDED_KINDS } from "./schema"
import { printedFormat } from "./schema/printed"

export const documentTables = {
  PrintRecord: recordTable({
    ...inEvent,
    kind: choice(RECORDED_KINDS),
    meetingId: { ...once("Meeting"), schema: id.schema.nullable() },
    versionNumber: count,
    releaseNumber: count,
    contents: prose(frozen(printedFormat).nullable()),
    userId: code(),
    userName: account(),
    createdAt: instant,
  }),
  MadePaper: localTable({ eventId: of("Event") }, { key: ["name"], internal: "name printedAt locale fingerprint" }),
}
