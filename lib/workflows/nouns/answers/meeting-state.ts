import type { MeetingStateAnswers } from "@/lib/core/contracts/meeting-state"
import type { ByNoun } from "@/lib/core/contracts/noun"
import * as presence from "@/lib/core/presence/store/meeting-state"
import * as attendance from "@/lib/day/attendance/store/meeting-state"
import * as incidents from "@/lib/day/incidents/store/meeting-state"
import * as materials from "@/lib/day/materials/store/meeting-state"
import * as runSheet from "@/lib/day/run-sheet/store/meeting-state"
import * as votes from "@/lib/day/votes/store/meeting-state"
import * as polls from "@/lib/deputies/polls/store/meeting-state"
import * as tasks from "@/lib/session/tasks/store/meeting-state"

/** What a noun has open when a meeting is closed, and what it does when the state of a meeting changes. */
export const MEETING_STATES: ByNoun<MeetingStateAnswers> = {
  presence,
  tasks,
  attendance,
  votes,
  incidents,
  materials,
  polls,
  "run-sheet": runSheet,
}
