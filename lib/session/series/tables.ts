import { of, perhaps } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const seriesTables = {
  MeetingSeries: localTable({}, { belongsTo: "office", internal: "id rule isOpenEnded" }),
  SeriesDate: localTable(
    { seriesId: of("MeetingSeries"), eventId: perhaps("Event"), roomId: perhaps("Room") },
    { belongsTo: "office", unique: [["eventId"]], internal: "id startsLocal minutes isDropped" },
  ),
  SeriesInvitation: localTable(
    { seriesId: of("MeetingSeries"), personId: of("Person") },
    { belongsTo: "office", internal: "id sequence digest declinedIds" },
  ),
}
