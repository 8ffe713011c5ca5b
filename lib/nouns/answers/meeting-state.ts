import * as attendance from "@/lib/attendance/store/meeting-state"
import * as incidents from "@/lib/incidents/store/meeting-state"
import * as materials from "@/lib/materials/store/meeting-state"
import * as polls from "@/lib/polls/store/meeting-state"
import * as runSheet from "@/lib/run-sheet/store/meeting-state"
import * as tasks from "@/lib/tasks/queries/meeting-state"
import * as votes from "@/lib/votes/store/meeting-state"
import type { ByNoun } from "../schema"
import type { MeetingStateAnswers } from "../schema/meeting-state"

/** What a noun has open when a meeting is closed, and what it does when the state of a meeting changes. */
export const MEETING_STATES: ByNoun<MeetingStateAnswers> = {
  tasks,
  attendance,
  votes,
  incidents,
  materials,
  polls,
  "run-sheet": runSheet,
}
