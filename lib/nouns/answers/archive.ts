import { archivePart as attendance } from "@/lib/attendance/store/archive"
import { archivePart as buses } from "@/lib/buses/store/archive"
import { archivePart as costs } from "@/lib/costs/store/archive"
import { archivePart as documents } from "@/lib/documents/store/archive"
import { archivePart as duty } from "@/lib/duty/store/archive"
import { archivePart as handbook } from "@/lib/handbook/store/archive"
import { archivePart as incidents } from "@/lib/incidents/store/archive"
import { archivePart as lessons } from "@/lib/lessons/store/archive"
import { archivePart as letters } from "@/lib/letters/store/archive"
import { archivePart as lodging } from "@/lib/lodging/store/archive"
import { archivePart as materials } from "@/lib/materials/store/archive"
import { archivePart as meals } from "@/lib/meals/store/archive"
import { archivePart as minutes } from "@/lib/minutes/store/archive"
import { archivePart as polls } from "@/lib/polls/store/archive"
import { archivePart as replies } from "@/lib/replies/store/archive"
import { archivePart as runSheet } from "@/lib/run-sheet/store/archive"
import { archivePart as suggestions } from "@/lib/suggestions/store/archive"
import { archivePart as tasks } from "@/lib/tasks/store/archive"
import { archivePart as visits } from "@/lib/visits/store/archive"
import { archivePart as votes } from "@/lib/votes/store/archive"
import type { ByNoun } from "../schema"
import type { NounArchive } from "../schema/archive"

/** A noun's papers for an event's archive, and which of them are missing. */
export const ARCHIVE_PARTS: ByNoun<NounArchive["archivePart"]> = {
  documents,
  tasks,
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
