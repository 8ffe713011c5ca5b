import type { ByNoun } from "@/lib/core/contracts/noun"
import type { FactSource } from "@/lib/session/itineraries/queries/arrangements"

/** The facts that people are told of, besides the plan and what is arranged around it. */
export const FACT_SOURCES: ByNoun<{ readonly factSource: FactSource }> = {}
