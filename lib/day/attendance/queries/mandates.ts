import type { EventPart } from "@/lib/core/findings/rules/details"
import type { PlanPart } from "@/lib/core/meetings/checks"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import { bodyIdOf, fromDirectory } from "@/lib/core/presence/queries/mandates"
import type { Tx } from "@/lib/platform/db"
import type { DayFacts } from "../checks"
import { loadRedatedBadges } from "./badge-days"

export async function installation(tx: Tx, { event, plan }: EventPart & PlanPart): Promise<Omit<DayFacts, "open">> {
  const deputies = plan.participants.filter((person) => person.category === "DEPUTY" && !isPlaceholder(person))
  return {
    mandates: deputies.length === 0 ? [] : await fromDirectory(tx, await bodyIdOf(tx, event.id), deputies),
    redatedBadges: await loadRedatedBadges(tx, event),
  }
}
