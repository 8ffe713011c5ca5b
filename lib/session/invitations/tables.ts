import { contact, inEvent, of, once, personal } from "@/lib/kernel/tables/columns"
import { localTable } from "@/lib/kernel/tables/table"

export const invitationTables = {
  Invitation: localTable(
    { ...inEvent, participationId: once("Participation"), meetingId: once("Meeting"), email: contact() },
    {
      unique: [["participationId", "meetingId"]],
      internal: "sequence rewordings cancelled timing wording",
      notSearched: "The person's own rows are deleted, and the other rows hold other people's addresses.",
    },
  ),
  UnusedReply: localTable(
    {
      ...inEvent,
      participationId: of("Participation"),
      meetingId: once("Meeting"),
      email: contact(),
      comment: personal(),
    },
    { internal: "state reason isForSeries recurrenceId receivedAt" },
  ),
}
