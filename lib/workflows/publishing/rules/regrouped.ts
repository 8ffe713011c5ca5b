import type { CardsToMove } from "@/lib/core/contracts/change"
import type { Regrouping } from "@/lib/core/people/schema/regrouping"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { movedCards } from "./moved-cards"

/** What is kept of a change of delegation lies under this key. */
export const regroupingKey = ({ id, from, to }: Regrouping): string => JSON.stringify([id, from, to])

/**
 * The keys of the earlier changes that this one takes back, the last one first. None unless they lead without a gap to where the
 * person goes. `keys`: of all that are kept, the last one first.
 */
export function wayBackOf({ id, from, to }: Regrouping, keys: readonly string[]): string[] {
  const way: string[] = []
  let at = from
  for (const key of keys.filter((other) => other.includes(id))) {
    const [, earlier, later]: (string | null)[] = JSON.parse(key)
    if (later !== at) return []
    way.push(key)
    at = earlier ?? null
    if (at === to) return way
  }
  return []
}

/** The cards that move at the meetings where one of these people sits elsewhere. Each meeting stands with the first such person. */
export function cardsByPerson(
  before: Pick<PlanSnapshot, "seating">,
  after: Pick<PlanSnapshot, "seating" | "meetings">,
  ids: readonly string[],
  now: Date,
): Map<string, CardsToMove[]> {
  const byPerson = new Map<string, CardsToMove[]>()
  for (const cards of movedCards(before, after, now)) {
    const moved = new Set(cards.moves.map(({ participationId }) => participationId))
    const first = ids.find((id) => moved.has(id))
    if (first !== undefined) byPerson.set(first, [...(byPerson.get(first) ?? []), cards])
  }
  return byPerson
}
