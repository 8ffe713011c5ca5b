import { turn as meetings } from "@/lib/conflicts/store/undo"
import { turn as people } from "@/lib/people/store/turn"
import { turn as seating } from "@/lib/seating/store/turn"
import { turn as tasks } from "@/lib/tasks/store/turn"
import type { StepArea } from "@/lib/undo-steps/schema"
import type { Turn } from "@/lib/undo-steps/store/turn"

/** Takes the steps of an area back, and makes them again. */
export const TURNS: Readonly<Record<StepArea, Turn>> = {
  people,
  meetings,
  seating,
  tasks,
}
