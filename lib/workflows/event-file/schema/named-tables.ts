import { rowsOutsideFile } from "@/lib/kernel/tables/selection"
import type { Table, Tables } from "@/lib/kernel/tables/table"
import { TABLES } from "@/lib/workflows/nouns/tables"

/** Details of a table that is named, and what only the program cares about. Any other table of an event needs a name. */
const UNNAMED = new Set(
  `Event MeetingScope SeatAssignment ChannelChoice TaskHelper MaterialPerson SingleRoomRule RideChoice CostAccount Visit VisitAttendee
  PersonalLink MeetingState RostrumConfirmation RevisedEntry NoticeRecipient RegisterEntry HeadCount LetterFile IncidentEntry MaterialVersion
  CostLine MinutesPart MinutesDecision BulletinRecorder Speech RunMark Occupancy Step User EventBody TakenMember StandingLink JointUnit
  Invitation Vehicle CarRider TripStop VeteranWish MaterialPage MinutesVersion SuggestionIntake SuggestionText SuggestionSigner
  SuggestionPlan SuggestionAssignment ReplyPromise PromiseReport HandlingRequest KeySuggestion HandbookPrint Archive ArchiveAnnex
  MaterialText HotelList StopTick HeardFact QuestionOption ReplyForm RegistrationLink PastedLine
  ReminderRecipient EventBranding SeriesDate ShiftHolder ShiftHelper Rota Problem AnswerOrigin UnusedReply
  AcceptedHandbookGap MadePaper`.split(/\s+/),
)

const declared: Tables = TABLES
const isOfEvent = (name: string, { kind, belongsTo }: Table): boolean =>
  kind === "local" ? rowsOutsideFile(declared, name) !== null : !belongsTo

/** The tables that a list of what a file or a copy holds can name, in the order of the nouns. */
export const NAMED_TABLES = Object.entries(declared).filter(
  ([name, table]) => !UNNAMED.has(name) && isOfEvent(name, table),
)
