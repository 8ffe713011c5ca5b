import { meetingLines as archive } from "@/lib/archive/queries/meeting-lines"
import { meetingLines as attendance } from "@/lib/attendance/queries/meeting-lines"
import { meetingLines as buses } from "@/lib/buses/queries/meeting-lines"
import { meetingLines as cars } from "@/lib/cars/queries/meeting-lines"
import { meetingLines as documents } from "@/lib/documents/queries/meeting-lines"
import { meetingLines as followUp } from "@/lib/follow-up/queries/meeting-lines"
import { meetingLines as lessons } from "@/lib/lessons/queries/meeting-lines"
import { meetingLines as materials } from "@/lib/materials/queries/meeting-lines"
import { meetingLines as meals } from "@/lib/meals/queries/meeting-lines"
import { meetingLines as meetings } from "@/lib/meetings/queries/meeting-lines"
import { meetingLines as minutes } from "@/lib/minutes/queries/meeting-lines"
import { meetingLines as neighbours } from "@/lib/neighbours/queries/meeting-lines"
import { meetingLines as notices } from "@/lib/notices/queries/meeting-lines"
import { meetingLines as polls } from "@/lib/polls/queries/meeting-lines"
import { meetingLines as presence } from "@/lib/presence/queries/meeting-lines"
import { meetingLines as runSheet } from "@/lib/run-sheet/queries/meeting-lines"
import { meetingLines as seating } from "@/lib/seating/queries/meeting-lines"
import { meetingLines as votes } from "@/lib/votes/queries/meeting-lines"
import { meetingLines as year } from "@/lib/year/queries/meeting-lines"
import type { ByNoun } from "../schema"
import type { MeetingLines } from "../schema/meeting-lines"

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
