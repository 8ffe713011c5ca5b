import { absenceRules } from "@/lib/absence-rules/noun"
import { accounts } from "@/lib/accounts/noun"
import { archive } from "@/lib/archive/noun"
import { arrangement } from "@/lib/arrangement/noun"
import { attendance } from "@/lib/attendance/noun"
import { audit } from "@/lib/audit/noun"
import { bookings } from "@/lib/bookings/noun"
import { buses } from "@/lib/buses/noun"
import { carAccounts } from "@/lib/car-accounts/noun"
import { cars } from "@/lib/cars/noun"
import { channels } from "@/lib/channels/noun"
import { commandBoard } from "@/lib/command-board/noun"
import { conflicts } from "@/lib/conflicts/noun"
import { costs } from "@/lib/costs/noun"
import { deputyRecord } from "@/lib/deputy-record/noun"
import { directory } from "@/lib/directory/noun"
import { dispatch } from "@/lib/dispatch/noun"
import { documents } from "@/lib/documents/noun"
import { duty } from "@/lib/duty/noun"
import { events } from "@/lib/events/noun"
import { findings } from "@/lib/findings/noun"
import { followUp } from "@/lib/follow-up/noun"
import { handbook } from "@/lib/handbook/noun"
import { holidays } from "@/lib/holidays/noun"
import { incidents } from "@/lib/incidents/noun"
import { invitations } from "@/lib/invitations/noun"
import { itineraries } from "@/lib/itineraries/noun"
import { lateChange } from "@/lib/late-change/noun"
import { ledger } from "@/lib/ledger/noun"
import { lessons } from "@/lib/lessons/noun"
import { letters } from "@/lib/letters/noun"
import { lodging } from "@/lib/lodging/noun"
import { materials } from "@/lib/materials/noun"
import { meals } from "@/lib/meals/noun"
import { meetingState } from "@/lib/meeting-state/noun"
import { meetings } from "@/lib/meetings/noun"
import { minutes } from "@/lib/minutes/noun"
import { names } from "@/lib/names/noun"
import { neighbours } from "@/lib/neighbours/noun"
import { notices } from "@/lib/notices/noun"
import { office } from "@/lib/office/noun"
import { people } from "@/lib/people/noun"
import { polls } from "@/lib/polls/noun"
import { presence } from "@/lib/presence/noun"
import { proofreading } from "@/lib/proofreading/noun"
import { publishing } from "@/lib/publishing/noun"
import { readiness } from "@/lib/readiness/noun"
import { replies } from "@/lib/replies/noun"
import { runSheet } from "@/lib/run-sheet/noun"
import { screens } from "@/lib/screens/noun"
import { seating } from "@/lib/seating/noun"
import { smallMeetings } from "@/lib/small-meetings/noun"
import { start } from "@/lib/start/noun"
import { suggestions } from "@/lib/suggestions/noun"
import { tasks } from "@/lib/tasks/noun"
import { tokens } from "@/lib/tokens/noun"
import { undo } from "@/lib/undo/noun"
import { undoSteps } from "@/lib/undo-steps/noun"
import { units } from "@/lib/units/noun"
import { venues } from "@/lib/venues/noun"
import { veterans } from "@/lib/veterans/noun"
import { visits } from "@/lib/visits/noun"
import { votes } from "@/lib/votes/noun"
import { webhooks } from "@/lib/webhooks/noun"
import { year } from "@/lib/year/noun"
import type { Noun } from "./schema"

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
