import type { NounArchive } from "@/lib/core/contracts/archive"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { archivePart as attendance } from "@/lib/day/attendance/store/archive"
import { archivePart as duty } from "@/lib/day/duty/store/archive"
import { archivePart as incidents } from "@/lib/day/incidents/store/archive"
import { archivePart as materials } from "@/lib/day/materials/store/archive"
import { archivePart as runSheet } from "@/lib/day/run-sheet/store/archive"
import { archivePart as votes } from "@/lib/day/votes/store/archive"
import { archivePart as polls } from "@/lib/deputies/polls/store/archive"
import { archivePart as replies } from "@/lib/deputies/replies/store/archive"
import { archivePart as suggestions } from "@/lib/deputies/suggestions/store/archive"
import { archivePart as minutes } from "@/lib/follow-up/minutes/store/archive"
import { archivePart as buses } from "@/lib/logistics/buses/store/archive"
import { archivePart as costs } from "@/lib/logistics/costs/store/archive"
import { archivePart as lodging } from "@/lib/logistics/lodging/store/archive"
import { archivePart as meals } from "@/lib/logistics/meals/store/archive"
import { archivePart as visits } from "@/lib/logistics/visits/store/archive"
import { archivePart as documents } from "@/lib/session/documents/store/archive"
import { archivePart as letters } from "@/lib/session/letters/store/archive"
import { archivePart as shifts } from "@/lib/session/shifts/store/archive"
import { archivePart as tasks } from "@/lib/session/tasks/store/archive"
import { archivePart as handbook } from "@/lib/workflows/handbook/store/archive"
import { archivePart as lessons } from "@/lib/workflows/lessons/store/archive"

/** A noun's papers for an event's archive, and which of them are missing. */
export const ARCHIVE_PARTS: ByNoun<NounArchive["archivePart"]> = {
  documents,
  tasks,
  shifts,
  attendance,
  votes,
  letters,
  duty,
  incidents,
  materials,
  lodging,
  buses,
  meals,
  costs,
  visits,
  minutes,
  suggestions,
  replies,
  polls,
  "run-sheet": runSheet,
  handbook,
  lessons,
}
