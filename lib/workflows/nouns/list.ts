import { carAccounts } from "@/lib/cars/car-accounts/noun"
import { cars } from "@/lib/cars/cars/noun"
import { dispatch } from "@/lib/cars/dispatch/noun"
import { accounts } from "@/lib/core/accounts/noun"
import { audit } from "@/lib/core/audit/noun"
import { branding } from "@/lib/core/branding/noun"
import { channels } from "@/lib/core/channels/noun"
import type { Noun } from "@/lib/core/contracts/noun"
import { directory } from "@/lib/core/directory/noun"
import { events } from "@/lib/core/events/noun"
import { findings } from "@/lib/core/findings/noun"
import { guestList } from "@/lib/core/guest-list/noun"
import { holds } from "@/lib/core/holds/noun"
import { imports } from "@/lib/core/imports/noun"
import { leave } from "@/lib/core/leave/noun"
import { meetingState } from "@/lib/core/meeting-state/noun"
import { meetings } from "@/lib/core/meetings/noun"
import { names } from "@/lib/core/names/noun"
import { notices } from "@/lib/core/notices/noun"
import { office } from "@/lib/core/office/noun"
import { people } from "@/lib/core/people/noun"
import { presence } from "@/lib/core/presence/noun"
import { rank } from "@/lib/core/rank/noun"
import { undoSteps } from "@/lib/core/undo-steps/noun"
import { venues } from "@/lib/core/venues/noun"
import { webhooks } from "@/lib/core/webhooks/noun"
import { absenceRules } from "@/lib/day/absence-rules/noun"
import { attendance } from "@/lib/day/attendance/noun"
import { duty } from "@/lib/day/duty/noun"
import { incidents } from "@/lib/day/incidents/noun"
import { materials } from "@/lib/day/materials/noun"
import { runSheet } from "@/lib/day/run-sheet/noun"
import { votes } from "@/lib/day/votes/noun"
import { deputyRecord } from "@/lib/deputies/deputy-record/noun"
import { polls } from "@/lib/deputies/polls/noun"
import { replies } from "@/lib/deputies/replies/noun"
import { suggestions } from "@/lib/deputies/suggestions/noun"
import { followUp } from "@/lib/follow-up/follow-up/noun"
import { minutes } from "@/lib/follow-up/minutes/noun"
import { neighbours } from "@/lib/integration/neighbours/noun"
import { screens } from "@/lib/integration/screens/noun"
import { tokens } from "@/lib/integration/tokens/noun"
import { buses } from "@/lib/logistics/buses/noun"
import { costs } from "@/lib/logistics/costs/noun"
import { lodging } from "@/lib/logistics/lodging/noun"
import { meals } from "@/lib/logistics/meals/noun"
import { visits } from "@/lib/logistics/visits/noun"
import { arrangement } from "@/lib/schedule/arrangement/noun"
import { bookings } from "@/lib/schedule/bookings/noun"
import { conflicts } from "@/lib/schedule/conflicts/noun"
import { seating } from "@/lib/seating/noun"
import { documents } from "@/lib/session/documents/noun"
import { invitations } from "@/lib/session/invitations/noun"
import { itineraries } from "@/lib/session/itineraries/noun"
import { letters } from "@/lib/session/letters/noun"
import { problems } from "@/lib/session/problems/noun"
import { proofreading } from "@/lib/session/proofreading/noun"
import { series } from "@/lib/session/series/noun"
import { shifts } from "@/lib/session/shifts/noun"
import { tasks } from "@/lib/session/tasks/noun"
import { unitReceipts } from "@/lib/session/unit-receipts/noun"
import { veterans } from "@/lib/veterans/noun"
import { accountMail } from "@/lib/workflows/account-mail/noun"
import { archive } from "@/lib/workflows/archive/noun"
import { byHand } from "@/lib/workflows/by-hand/noun"
import { commandBoard } from "@/lib/workflows/command-board/noun"
import { editing } from "@/lib/workflows/editing/noun"
import { handbook } from "@/lib/workflows/handbook/noun"
import { holidays } from "@/lib/workflows/holidays/noun"
import { lateChange } from "@/lib/workflows/late-change/noun"
import { lessons } from "@/lib/workflows/lessons/noun"
import { links } from "@/lib/workflows/links/noun"
import { mailings } from "@/lib/workflows/mailings/noun"
import { placeholders } from "@/lib/workflows/placeholders/noun"
import { publishing } from "@/lib/workflows/publishing/noun"
import { readiness } from "@/lib/workflows/readiness/noun"
import { registration } from "@/lib/workflows/registration/noun"
import { review } from "@/lib/workflows/review/noun"
import { smallMeetings } from "@/lib/workflows/small-meetings/noun"
import { start } from "@/lib/workflows/start/noun"
import { terms } from "@/lib/workflows/terms/noun"
import { undo } from "@/lib/workflows/undo/noun"
import { unitTable } from "@/lib/workflows/unit-table/noun"
import { year } from "@/lib/workflows/year/noun"

/** Every noun, from the ground up: a noun imports only those before it. The type keeps what each one declares. */
export const DECLARED = [
  audit,
  office,
  holds,
  events,
  branding,
  findings,
  undoSteps,
  names,
  imports,
  people,
  venues,
  accounts,
  tokens,
  webhooks,
  rank,
  directory,
  meetings,
  meetingState,
  presence,
  conflicts,
  arrangement,
  seating,
  channels,
  notices,
  leave,
  guestList,
  bookings,
  neighbours,
  itineraries,
  documents,
  tasks,
  shifts,
  problems,
  proofreading,
  attendance,
  votes,
  absenceRules,
  series,
  invitations,
  unitReceipts,
  letters,
  duty,
  incidents,
  dispatch,
  cars,
  carAccounts,
  veterans,
  materials,
  lodging,
  buses,
  meals,
  costs,
  visits,
  followUp,
  minutes,
  suggestions,
  replies,
  polls,
  deputyRecord,
  runSheet,
  holidays,
  // From here on, a noun may also ask this list.
  readiness,
  commandBoard,
  handbook,
  publishing,
  registration,
  mailings,
  accountMail,
  placeholders,
  smallMeetings,
  unitTable,
  screens,
  year,
  terms,
  lessons,
  archive,
  start,
  lateChange,
  undo,
  links,
  byHand,
  review,
  editing,
] as const

export const NOUNS: readonly Noun[] = [...DECLARED]
