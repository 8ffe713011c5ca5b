import { groupedBy } from "@/lib/kernel/grouped"
import type { WaitingParty } from "../schema"

/** An answer that asks for one of an option's `places`. */
export type Claim = {
  readonly id: string
  readonly optionId: string
  readonly places: number | null
  readonly isWaiting: boolean
  readonly isAway: boolean
  /** It was written in this edit, and so has not held its place yet. */
  readonly isNew: boolean
  /** The claim whose place the person gives up when this one has its own. */
  readonly replacesId: string | null
  /** One of the two sessions of that exchange has begun. */
  readonly isLate: boolean
}

/** Nobody is moved out of a session that has begun, or into one, unless they have just asked for it. */
const mayBePlaced = ({ isAway, isLate, isWaiting, isNew }: Claim): boolean =>
  !isAway && !(isLate && isWaiting && !isNew)

/** Whoever holds one of an option's places keeps it, unless the limit is lowered. Free places go to the earliest of the others. */
function givePlaces(claims: readonly Claim[], holders: ReadonlySet<string>): readonly Claim[] {
  const places = claims[0]?.places ?? null
  if (places === null) return claims
  const coming = claims.filter(mayBePlaced)
  return [...coming.filter(({ id }) => holders.has(id)), ...coming.filter(({ id }) => !holders.has(id))].slice(
    0,
    places,
  )
}

/** Waiting claims of which each wants the option that the next would give up, and the last that of the first. Empty if there are none. */
function findRing(claims: readonly Claim[], placed: ReadonlySet<string>): Claim[] {
  const optionOf = new Map(claims.map(({ id, optionId }) => [id, optionId]))
  const offers = claims.filter(
    (claim) => !placed.has(claim.id) && placed.has(claim.replacesId ?? "") && mayBePlaced(claim),
  )
  const heldOption = ({ replacesId }: Claim): string | undefined => optionOf.get(replacesId ?? "")
  const leaving = groupedBy(offers, heldOption)
  const deadEnds = new Set<string | undefined>()
  function follow(optionId: string | undefined, path: readonly Claim[]): Claim[] {
    const start = path.findIndex((claim) => heldOption(claim) === optionId)
    if (start >= 0) return path.slice(start)
    if (deadEnds.has(optionId)) return []
    for (const claim of leaving.get(optionId) ?? []) {
      const ring = follow(claim.optionId, [...path, claim])
      if (ring.length > 0) return ring
    }
    deadEnds.add(optionId)
    return []
  }
  return [...leaving.keys()].map((optionId) => follow(optionId, [])).find(({ length }) => length > 0) ?? []
}

/**
 * The ids of the claims that have a place, and of those that are given up for one. `all` are in the order in which they were made.
 * A place that is given up goes to the next who waits for it. People who wait for each other's places exchange them, which takes
 * nothing from those ahead of them: no place would have become free.
 */
export function settleClaims(all: readonly Claim[]): { placed: Set<string>; released: Set<string> } {
  const released = new Set<string>()
  let holders = new Set(all.filter(({ isWaiting, isNew }) => !isWaiting && !isNew).map(({ id }) => id))
  for (;;) {
    const claims = all.filter(({ id }) => !released.has(id))
    const byOption = [...groupedBy(claims, ({ optionId }) => optionId).values()]
    const placed = new Set(byOption.flatMap((own) => givePlaces(own, holders)).map(({ id }) => id))
    const due = claims.filter(({ id, replacesId }) => replacesId && placed.has(id) && !released.has(replacesId))
    const exchanged = due.length > 0 ? due : findRing(claims, placed)
    if (exchanged.length === 0) return { placed, released }
    for (const { replacesId } of exchanged) if (replacesId) released.add(replacesId)
    holders = new Set([...placed, ...exchanged.map(({ id }) => id)])
  }
}

/** The hosts whose parties get the free places of the event. A party is never divided, so a smaller one may pass it. */
export function admitParties(waiting: readonly WaitingParty[], free: number): string[] {
  const admitted: string[] = []
  let left = free
  for (const { id, size } of waiting) {
    if (size > left) continue
    admitted.push(id)
    left -= size
  }
  return admitted
}
