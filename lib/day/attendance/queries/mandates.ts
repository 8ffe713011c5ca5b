import type { EventPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { bodyIdOf, fromDirectory } from "@/lib/core/presence/queries/mandates"
import type { DatedMandate } from "@/lib/core/presence/rules/mandates"
import type { Tx } from "@/lib/platform/db"

export async function installation(tx: Tx, { event, plan }: EventPart & PlanPart): Promise<DatedMandate[]> {
  const deputies = plan.participants.filter((person) => person.category === "DEPUTY" && !isPlaceholder(person))
  return deputies.length === 0 ? [] : fromDirectory(tx, await bodyIdOf(tx, event.id), deputies)
}
