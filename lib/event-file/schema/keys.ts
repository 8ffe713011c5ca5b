import type { FileTable, FileTables } from "./tables"

/** Columns whose values no two rows of a table share, besides `id`. A test holds them against the database's own keys. */
export const UNIQUE_KEYS: {
  readonly [Table in FileTable]?: readonly (readonly (keyof FileTables[Table][number])[])[]
} = {
  AreaLead: [["eventId", "area"]],
  ChannelChoice: [["participationId"]],
  ContingencyPlan: [["eventId", "title"]],
  CountSheet: [["electionId", "boxId", "typistId"]],
  DutyMember: [["participationId"]],
  Election: [["followsId"]],
  GateClosing: [["meetingId", "gate"]],
  Group: [["eventId", "kind", "name"]],
  Hall: [["roomId"]],
  HeadCount: [["eventId", "number"]],
  Itinerary: [["versionId", "participationId"]],
  Letter: [["noticeId"]],
  NoticeRecipient: [["noticeId", "participationId"]],
  Participation: [["eventId", "personId"]],
  PlanVersion: [["eventId", "number"]],
  PrintedBadge: [["participationId"]],
  Register: [["meetingId"]],
  RegisterEntry: [
    ["meetingId", "nonce"],
    ["meetingId", "number"],
  ],
  Room: [["venueId", "name"]],
  RoomConfirmation: [["meetingId"]],
  RostrumConfirmation: [["meetingId", "participationId"]],
  RunMark: [["meetingId", "number"]],
  RunSheet: [["meetingId"]],
  SeatAssignment: [
    ["planId", "participationId"],
    ["planId", "seatId"],
  ],
  SeatHistory: [["personId", "term", "session"]],
  SeatingPlan: [["meetingId"]],
  SeatingRelease: [["planId", "number"]],
  TaskHelper: [["taskId", "participationId"]],
  TravelTime: [["fromVenueId", "toVenueId"]],
  UnitAgent: [["eventId", "unit", "role"]],
  UnitReply: [["participationId"]],
  Venue: [["name"]],
}
