import { meetingLines as cars } from "@/lib/cars/cars/queries/meeting-lines"
import type { MeetingLines } from "@/lib/core/contracts/meeting-lines"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { meetingLines as meetings } from "@/lib/core/meetings/queries/meeting-lines"
import { meetingLines as notices } from "@/lib/core/notices/queries/meeting-lines"
import { meetingLines as presence } from "@/lib/core/presence/queries/meeting-lines"
import { meetingLines as attendance } from "@/lib/day/attendance/queries/meeting-lines"
import { meetingLines as materials } from "@/lib/day/materials/queries/meeting-lines"
import { meetingLines as runSheet } from "@/lib/day/run-sheet/queries/meeting-lines"
import { meetingLines as votes } from "@/lib/day/votes/queries/meeting-lines"
import { meetingLines as polls } from "@/lib/deputies/polls/queries/meeting-lines"
import { meetingLines as followUp } from "@/lib/follow-up/follow-up/queries/meeting-lines"
import { meetingLines as minutes } from "@/lib/follow-up/minutes/queries/meeting-lines"
import { meetingLines as neighbours } from "@/lib/integration/neighbours/queries/meeting-lines"
import { meetingLines as buses } from "@/lib/logistics/buses/queries/meeting-lines"
import { meetingLines as meals } from "@/lib/logistics/meals/queries/meeting-lines"
import { meetingLines as seating } from "@/lib/seating/queries/meeting-lines"
import { meetingLines as documents } from "@/lib/session/documents/queries/meeting-lines"
import { meetingLines as archive } from "@/lib/workflows/archive/queries/meeting-lines"
import { meetingLines as lessons } from "@/lib/workflows/lessons/queries/meeting-lines"
import { meetingLines as year } from "@/lib/workflows/year/queries/meeting-lines"

/** A noun's lines on the page of a meeting. */
export const MEETING_LINES: ByNoun<MeetingLines["meetingLines"]> = {
  meetings,
  presence,
  seating,
  notices,
  neighbours,
  documents,
  attendance,
  votes,
  cars,
  materials,
  buses,
  meals,
  "follow-up": followUp,
  minutes,
  polls,
  "run-sheet": runSheet,
  year,
  lessons,
  archive,
}
