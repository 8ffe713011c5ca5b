import { absenceRules } from "@/lib/day/absence-rules/noun"
import { accounts } from "@/lib/core/accounts/noun"
import { archive } from "@/lib/workflows/archive/noun"
import { arrangement } from "@/lib/schedule/arrangement/noun"
import { attendance } from "@/lib/day/attendance/noun"
import { audit } from "@/lib/core/audit/noun"
import { bookings } from "@/lib/schedule/bookings/noun"
import { buses } from "@/lib/logistics/buses/noun"
import { carAccounts } from "@/lib/cars/car-accounts/noun"
import { cars } from "@/lib/cars/cars/noun"
import { channels } from "@/lib/core/channels/noun"
import { commandBoard } from "@/lib/workflows/command-board/noun"
import { conflicts } from "@/lib/schedule/conflicts/noun"
import { costs } from "@/lib/logistics/costs/noun"
import { deputyRecord } from "@/lib/deputies/deputy-record/noun"
import { directory } from "@/lib/core/directory/noun"
import { dispatch } from "@/lib/cars/dispatch/noun"
import { documents } from "@/lib/session/documents/noun"
import { duty } from "@/lib/day/duty/noun"
import { events } from "@/lib/core/events/noun"
import { findings } from "@/lib/core/findings/noun"
import { followUp } from "@/lib/follow-up/follow-up/noun"
import { handbook } from "@/lib/workflows/handbook/noun"
import { holidays } from "@/lib/workflows/holidays/noun"
import { incidents } from "@/lib/day/incidents/noun"
import { invitations } from "@/lib/session/invitations/noun"
import { itineraries } from "@/lib/session/itineraries/noun"
import { lateChange } from "@/lib/workflows/late-change/noun"
import { ledger } from "@/lib/core/holds/noun"
import { lessons } from "@/lib/workflows/lessons/noun"
import { letters } from "@/lib/session/letters/noun"
import { lodging } from "@/lib/logistics/lodging/noun"
import { materials } from "@/lib/day/materials/noun"
import { meals } from "@/lib/logistics/meals/noun"
import { meetingState } from "@/lib/core/meeting-state/noun"
import { meetings } from "@/lib/core/meetings/noun"
import { minutes } from "@/lib/follow-up/minutes/noun"
import { names } from "@/lib/core/names/noun"
import { neighbours } from "@/lib/integration/neighbours/noun"
import { notices } from "@/lib/core/notices/noun"
import { office } from "@/lib/core/office/noun"
import { people } from "@/lib/core/people/noun"
import { polls } from "@/lib/deputies/polls/noun"
import { presence } from "@/lib/core/presence/noun"
import { proofreading } from "@/lib/session/proofreading/noun"
import { publishing } from "@/lib/workflows/publishing/noun"
import { readiness } from "@/lib/workflows/readiness/noun"
import { replies } from "@/lib/deputies/replies/noun"
import { runSheet } from "@/lib/day/run-sheet/noun"
import { screens } from "@/lib/integration/screens/noun"
import { seating } from "@/lib/seating/noun"
import { smallMeetings } from "@/lib/workflows/small-meetings/noun"
import { start } from "@/lib/workflows/start/noun"
import { suggestions } from "@/lib/deputies/suggestions/noun"
import { tasks } from "@/lib/session/tasks/noun"
import { tokens } from "@/lib/integration/tokens/noun"
import { undo } from "@/lib/workflows/undo/noun"
import { undoSteps } from "@/lib/core/undo-steps/noun"
import { units } from "@/lib/session/unit-receipts/noun"
import { venues } from "@/lib/core/venues/noun"
import { veterans } from "@/lib/veterans/noun"
import { visits } from "@/lib/logistics/visits/noun"
import { votes } from "@/lib/day/votes/noun"
import { webhooks } from "@/lib/core/webhooks/noun"
import { year } from "@/lib/workflows/year/noun"
import type { Noun } from "@/lib/core/contracts/noun"

/** Every noun, from the ground up: a noun imports only those before it. The type keeps what each one declares. */
export const DECLARED = [
  audit,
  office,
  ledger,
  events,
  findings,
  undoSteps,
  names,
  people,
  venues,
  accounts,
  tokens,
  webhooks,
  directory,
  meetings,
  meetingState,
  presence,
  conflicts,
  arrangement,
  seating,
  channels,
  notices,
  bookings,
  neighbours,
  itineraries,
  documents,
  tasks,
  proofreading,
  attendance,
  votes,
  absenceRules,
  invitations,
  units,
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
  smallMeetings,
  screens,
  year,
  lessons,
  archive,
  start,
  lateChange,
  undo,
] as const

export const NOUNS: readonly Noun[] = [...DECLARED]
