import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { groupedBy } from "@/lib/kernel/grouped"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import { withNewcomers } from "@/lib/session/itineraries/queries/newcomers"
import { publishedPlan } from "@/lib/session/itineraries/queries/versions"
import { diffSnapshots } from "@/lib/session/itineraries/rules/diff"
import type { FactChange } from "../rules/change-sentences"
import { factKeyOf } from "../rules/plan-facts"

/** `facts`: what has changed since `version`, by the key of the fact. */
type Since = { readonly version: number; readonly facts: ReadonlyMap<string, FactChange> }

/**
 * Of these people, who are new to the plan, those who were sent their schedule on registering. They have no `facts` if it still holds.
 * Callers check permissions.
 */
export async function loadSinceRegistration(
  { tx, event, plan: after }: PublishedReading,
  ids: readonly string[],
): Promise<Map<string, Since>> {
  const found = new Map<string, Since>()
  if (ids.length === 0 || !hasGuestList(event)) return found
  const links = await tx.personalLink.findMany({ where: { participationId: { in: [...ids] }, seenVersion: { gt: 0 } } })
  for (const [version, own] of groupedBy(links, ({ seenVersion }) => seenVersion)) {
    const readers = own.map(({ participationId }) => participationId)
    const seen = await publishedPlan(tx, event.id, version)
    const before = seen && (await withNewcomers(tx, event, seen, readers))
    if (!seen || !before) continue
    const changed = diffSnapshots(before, after, new Set(readers))
    const publishedIds = new Set(seen.people.map(({ id }) => id))
    for (const { id } of before.people)
      if (!publishedIds.has(id) && !changed.has(id)) found.set(id, { version, facts: new Map() })
    for (const [participationId, all] of changed) {
      const byKey = groupedBy(all, (change) => factKeyOf(change, event, after))
      const facts = Array.from(byKey, ([key, changes]) => [key, { participationId, changes, before, after }] as const)
      if (all.length > 0 && all.every(({ code }) => code !== "person_added"))
        found.set(participationId, { version, facts: new Map(facts) })
    }
  }
  return found
}
