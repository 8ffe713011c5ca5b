import type { Regrouping } from "@/lib/core/contracts/absences"
import type { CardsToMove } from "@/lib/core/contracts/change"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"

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
  for (const { id: meetingId, startsAt, endsAt, cancelled } of after.meetings) {
    const seatsIn = ({ seating }: typeof before) => {
      const plan = seating.find((other) => other.meetingId === meetingId)
      return plan && new Map(plan.seats.map(({ participationId, seatId }) => [participationId, seatId]))
    }
    const was = seatsIn(before)
    const is = seatsIn(after)
    if (!was || !is || cancelled || (endsAt !== null && new Date(endsAt) <= now)) continue
    const moves = (id: string): boolean => was.get(id) !== is.get(id)
    const first = ids.find(moves)
    if (first === undefined) continue
    const moved = [...new Set([...was.keys(), ...is.keys()])].filter(moves)
    const onStage = moved.filter((id) => (was.get(id) ?? is.get(id))?.startsWith("stage/")).length
    const cards = moved.map((id) => ({ participationId: id, from: was.get(id) ?? null, to: is.get(id) ?? null }))
    byPerson.set(first, [...(byPerson.get(first) ?? []), { meetingId, startsAt, onStage, moves: cards }])
  }
  return byPerson
}
