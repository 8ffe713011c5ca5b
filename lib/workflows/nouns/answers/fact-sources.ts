import * as cars from "@/lib/cars/cars/queries/fact-source"
import type { ByNoun } from "@/lib/core/contracts/noun"
import * as duty from "@/lib/day/duty/queries/fact-source"
import * as materials from "@/lib/day/materials/queries/fact-source"
import type { FactSource } from "@/lib/session/itineraries/queries/arrangements"
import * as shifts from "@/lib/session/shifts/queries/fact-source"
import * as tasks from "@/lib/session/tasks/queries/fact-source"

/** The facts that people are told of, besides the plan and what is arranged around it. */
export const FACT_SOURCES: ByNoun<{ readonly factSource: FactSource }> = {
  tasks,
  shifts,
  duty,
  cars,
  materials,
}
