import { account, choice, instant, moment, of, once, prose } from "@/lib/kernel/tables/columns"
import { recordTable } from "@/lib/kernel/tables/table"

export const conflictTables = {
  RoomConfirmation: recordTable(
    {
      meetingId: of("Meeting"),
      roomId: once("Room"),
      startsAt: instant,
      endsAt: instant,
      status: choice(["REQUESTED", "CONFIRMED", "DECLINED"]),
      askedByName: account(),
      decidedByName: account(),
      decidedAt: moment,
      note: prose(),
    },
    {
      key: ["meetingId"],
      internal: "decidedById",
    },
  ),
}
