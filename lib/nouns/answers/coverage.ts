import { coverage as attendance } from "@/lib/attendance/queries/coverage"
import { coverage as buses } from "@/lib/buses/store/coverage"
import { coverage as documents } from "@/lib/documents/queries/coverage"
import { coverage as lodging } from "@/lib/lodging/store/coverage"
import { coverage as materials } from "@/lib/materials/store/coverage"
import { coverage as meals } from "@/lib/meals/store/coverage"
import { coverage as notices } from "@/lib/notices/queries/coverage"
import { coverage as seating } from "@/lib/seating/store/coverage"
import type { ByNoun } from "../schema"
import type { CoverageColumn } from "../schema/coverage"

/** A noun's columns in the table of everybody against everything that they need. */
export const COVERAGE: ByNoun<readonly CoverageColumn[]> = {
  seating,
  notices,
  documents,
  attendance,
  materials,
  lodging,
  buses,
  meals,
}
