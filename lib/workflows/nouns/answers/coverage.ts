import type { CoverageColumn } from "@/lib/core/contracts/coverage"
import type { ByNoun } from "@/lib/core/contracts/noun"
import { coverage as notices } from "@/lib/core/notices/queries/coverage"
import { coverage as attendance } from "@/lib/day/attendance/queries/coverage"
import { coverage as materials } from "@/lib/day/materials/store/coverage"
import { coverage as buses } from "@/lib/logistics/buses/store/coverage"
import { coverage as lodging } from "@/lib/logistics/lodging/store/coverage"
import { coverage as meals } from "@/lib/logistics/meals/store/coverage"
import { coverage as seating } from "@/lib/seating/store/coverage"
import { coverage as documents } from "@/lib/session/documents/queries/coverage"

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
