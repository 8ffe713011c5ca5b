import type { MeetingPlan } from "@/lib/core/meetings/schema"
import type { ConflictPlan } from "@/lib/schedule/conflicts/schema"
import { meeting, planOf, room, who } from "./plans"

/** A session that is open to all, with these speakers. */
export const session = (id: string, span: string, roomId: string, speakers = "", kind = "TALK"): MeetingPlan =>
  meeting(id, span, roomId, "", { kind, scopes: who(speakers, "SPEAK") })

export const conferenceOf = (meetings: MeetingPlan[], more: Partial<ConflictPlan> = {}): ConflictPlan =>
  planOf(meetings, {
    rooms: ["hall", "A", "B", "C"].map((id) => room(id)),
    settings: { hasOpenSessions: true, meals: [], unrestrictedDays: { startsOn: "2027-01-12", endsOn: "2027-01-13" } },
    ...more,
  })

/** A day on which p speaks in "maps" and in "zines" at once. Only the afternoon has time for one of them. */
export const speakerTwice = (): MeetingPlan[] => [
  session("keynote", "09:00-10:00", "hall", "q"),
  session("coffee", "10:00-10:30", "", "", "BREAK"),
  session("maps", "10:30-12:00", "A", "p"),
  session("stories", "10:30-12:00", "B", "r"),
  session("zines", "10:30-11:30", "C", "p"),
  session("lunch", "12:00-13:00", "hall", "", "MEAL"),
  session("panel", "13:00-14:00", "hall", "s t"),
  session("data", "14:15-15:15", "A", "u"),
  session("floods", "14:15-15:15", "C", "v"),
]
