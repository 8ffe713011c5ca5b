import { schedulePart as cars } from "@/lib/cars/cars/queries/arrangements"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { schedulePart as duty } from "@/lib/day/duty/queries/arrangements"
import { schedulePart as materials } from "@/lib/day/materials/queries/arrangements"
import { schedulePart as votes } from "@/lib/day/votes/queries/arrangements"
import { schedulePart as buses } from "@/lib/logistics/buses/queries/arrangements"
import { schedulePart as lodging } from "@/lib/logistics/lodging/queries/arrangements"
import { schedulePart as meals } from "@/lib/logistics/meals/queries/arrangements"
import { schedulePart as visits } from "@/lib/logistics/visits/queries/arrangements"
import type { SchedulePart } from "@/lib/session/itineraries/queries/arrangements"
import { schedulePart as shifts } from "@/lib/session/shifts/queries/arrangements"
import { schedulePart as tasks } from "@/lib/session/tasks/queries/arrangements"

/** What each noun adds to people's schedules, besides the published plan. */
export const SCHEDULE_PARTS: ByNoun<SchedulePart> = {
  tasks,
  shifts,
  votes,
  duty,
  cars,
  materials,
  lodging,
  buses,
  meals,
  visits,
}
