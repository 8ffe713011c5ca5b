import { choice, instant, of, once, prose } from "@/lib/kernel/tables/columns"
import { recordTable } from "@/lib/kernel/tables/table"
import { MEETING_PHASES } from "./schema"

export const meetingStateTables = {
  MeetingState: recordTable(
    {
      meetingId: once("Meeting"),
      eventId: of("Event"),
      phase: choice(MEETING_PHASES),
      since: instant,
      reason: prose(),
    },
    { key: ["meetingId"] },
  ),
}
