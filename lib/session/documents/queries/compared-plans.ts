import type { EventPart } from "@/lib/core/findings/rules/details"
import type { Tx } from "@/lib/platform/db"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { comparedVersions, type PrintRows } from "../facts"

/** The published plans with which the prints are compared, by their numbers. Callers check permissions. */
export async function installation(
  tx: Tx,
  { event }: EventPart,
  rows: PrintRows,
): Promise<Map<number, PlanSnapshot | null>> {
  const plans = new Map<number, PlanSnapshot | null>()
  for (const version of Object.values(comparedVersions(rows)))
    if (version) plans.set(version.number, await publishedPlan(tx, event.id, version.number))
  return plans
}
