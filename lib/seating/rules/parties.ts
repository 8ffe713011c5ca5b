import { seatRuns } from "@/lib/core/venues/rules/seat-runs"
import type { HallGeometry } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"
import type { PartyLinks } from "../schema/table"

type Member = {
  readonly id: string
  readonly guestOfId?: string | null | undefined
  readonly partnerId?: string | null | undefined
}

/** What `partiesOf` needs to know of somebody besides their id. */
export const partyLinks = ({ guestOfId, partnerId }: Member): PartyLinks => ({
  ...(guestOfId && { guestOfId }),
  ...(partnerId && { partnerId }),
})

/**
 * These people by party: all who are joined as host and guest or as partners, also through somebody who is not among them. Guests come
 * last. Somebody alone is a party of one.
 */
export function partiesOf<Person extends Member>(people: Iterable<Person>): Person[][] {
  const all = [...people]
  const parents = new Map<string, string>()
  function findRoot(id: string): string {
    const path: string[] = []
    let root = id
    for (let next = parents.get(root); next !== undefined; next = parents.get(root)) {
      path.push(root)
      root = next
    }
    for (const passed of path) parents.set(passed, root)
    return root
  }
  for (const { id, guestOfId, partnerId } of all)
    for (const other of [guestOfId, partnerId])
      if (other && findRoot(id) !== findRoot(other)) parents.set(findRoot(id), findRoot(other))
  return Array.from(groupedBy(all, ({ id }) => findRoot(id)).values(), (party) =>
    party.sort((a, b) => Number(Boolean(a.guestOfId)) - Number(Boolean(b.guestOfId))),
  )
}

/** By id, the ids of each person's party, with their own. */
export const partyIdsByMember = (people: Iterable<Member>): Map<string, readonly string[]> =>
  new Map(
    partiesOf(people).flatMap((party) => {
      const ids = party.map(({ id }) => id)
      return ids.map((id) => [id, ids] as const)
    }),
  )

/** The size of the largest party that could sit side by side in this hall if it were empty. */
export const longestRun = (geometry: HallGeometry): number =>
  seatRuns(geometry).reduce((most, { seats }) => Math.max(most, seats.length), 0)
