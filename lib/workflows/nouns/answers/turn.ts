import { turn as people } from "@/lib/core/people/store/turn"
import type { PlanArea } from "@/lib/core/undo-steps/schema"
import type { Turn } from "@/lib/core/undo-steps/store/turn"
import { turn as meetings } from "@/lib/schedule/conflicts/store/undo"
import { turn as seating } from "@/lib/seating/store/turn"
import { turn as tasks } from "@/lib/session/tasks/store/turn"
import { turn as smallMeetings } from "@/lib/workflows/small-meetings/store/turn"

/** Takes the steps of an area back, and makes them again. */
export const TURNS: Readonly<Record<PlanArea, Turn>> = {
  people,
  meetings,
  seating,
  tasks,
  "small-meetings": smallMeetings,
}
