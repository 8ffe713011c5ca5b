import { seatRuns } from "@/lib/core/venues/rules/seat-runs"
import type { HallGeometry } from "@/lib/core/venues/schema"
import { groupedBy } from "@/lib/kernel/grouped"

type Member = { readonly id: string; readonly guestOfId?: string | null | undefined }

/** These people by party, each with its host first. Somebody alone is a party of one, and guests stay a party without their host. */
export const partiesOf = <Person extends Member>(people: Iterable<Person>): Person[][] =>
  Array.from(groupedBy(people, ({ id, guestOfId }) => guestOfId ?? id).values(), (party) =>
    party.sort((a, b) => Number(Boolean(a.guestOfId)) - Number(Boolean(b.guestOfId))),
  )

/** The size of the largest party that could sit side by side in this hall if it were empty. */
export const longestRun = (geometry: HallGeometry): number =>
  seatRuns(geometry).reduce((most, { seats }) => Math.max(most, seats.length), 0)
