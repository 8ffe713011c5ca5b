import { onChange as cars } from "@/lib/cars/cars/store/on-change"
import type { OnChange } from "@/lib/core/contracts/change"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { onChange as meetings } from "@/lib/core/meetings/store/on-change"
import { onChange as presence } from "@/lib/core/presence/store/on-change"
import { onChange as attendance } from "@/lib/day/attendance/store/on-change"
import { onChange as duty } from "@/lib/day/duty/store/on-change"
import { onChange as incidents } from "@/lib/day/incidents/store/on-change"
import { onChange as materials } from "@/lib/day/materials/store/on-change"
import { onChange as runSheet } from "@/lib/day/run-sheet/store/on-change"
import { onChange as votes } from "@/lib/day/votes/store/on-change"
import { onChange as minutes } from "@/lib/follow-up/minutes/store/on-change"
import { onChange as buses } from "@/lib/logistics/buses/store/on-change"
import { onChange as lodging } from "@/lib/logistics/lodging/store/on-change"
import { onChange as meals } from "@/lib/logistics/meals/store/on-change"
import { onChange as bookings } from "@/lib/schedule/bookings/store/on-change"
import { onChange as itineraries } from "@/lib/session/itineraries/store/on-change"
import { onChange as letters } from "@/lib/session/letters/store/on-change"
import { onChange as shifts } from "@/lib/session/shifts/store/on-change"
import { onChange as tasks } from "@/lib/session/tasks/store/on-change"
import { onChange as units } from "@/lib/session/unit-receipts/store/on-change"
import { onChange as handbook } from "@/lib/workflows/handbook/queries/on-change"

/** The answers to a late change. `passingRoles` (../roles.ts) writes the usual one. */
export const ON_CHANGE: ByNoun<OnChange> = {
  meetings,
  presence,
  bookings,
  itineraries,
  tasks,
  shifts,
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
