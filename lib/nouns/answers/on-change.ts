import { onChange as attendance } from "@/lib/attendance/store/on-change"
import { onChange as bookings } from "@/lib/bookings/store/on-change"
import { onChange as buses } from "@/lib/buses/store/on-change"
import { onChange as cars } from "@/lib/cars/store/on-change"
import { onChange as duty } from "@/lib/duty/store/on-change"
import { onChange as handbook } from "@/lib/handbook/queries/on-change"
import { onChange as incidents } from "@/lib/incidents/store/on-change"
import { onChange as itineraries } from "@/lib/itineraries/store/on-change"
import { onChange as letters } from "@/lib/letters/store/on-change"
import { onChange as lodging } from "@/lib/lodging/store/on-change"
import { onChange as materials } from "@/lib/materials/store/on-change"
import { onChange as meals } from "@/lib/meals/store/on-change"
import { onChange as meetings } from "@/lib/meetings/store/on-change"
import { onChange as minutes } from "@/lib/minutes/store/on-change"
import { onChange as presence } from "@/lib/presence/store/on-change"
import { onChange as runSheet } from "@/lib/run-sheet/store/on-change"
import { onChange as tasks } from "@/lib/tasks/store/on-change"
import { onChange as units } from "@/lib/units/store/on-change"
import { onChange as votes } from "@/lib/votes/store/on-change"
import type { ByNoun } from "../schema"
import type { OnChange } from "../schema/change"

/** The answers to a late change. `passingRoles` (../roles.ts) writes the usual one. */
export const ON_CHANGE: ByNoun<OnChange> = {
  meetings,
  presence,
  bookings,
  itineraries,
  tasks,
  attendance,
  votes,
  units,
  letters,
  duty,
  incidents,
  cars,
  materials,
  lodging,
  buses,
  meals,
  minutes,
  "run-sheet": runSheet,
  handbook,
}
