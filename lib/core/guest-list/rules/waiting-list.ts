import type { WaitingParty } from "../schema"

/** An answer that asks for a place. `isNew`: it was written in this edit, and so has not held its place yet. */
export type Claim = {
  readonly id: string
  readonly isWaiting: boolean
  readonly isAway: boolean
  readonly isNew: boolean
}

/**
 * The ids of the claims that have a place. `claims` are in the order in which they were made. Whoever holds a place keeps it, unless the
 * limit is lowered. Free places go to the earliest of the others. Somebody who has declined holds none.
 */
export function givePlaces(claims: readonly Claim[], places: number | null): Set<string> {
  if (places === null) return new Set(claims.map(({ id }) => id))
  const coming = claims.filter(({ isAway }) => !isAway)
  const holds = ({ isWaiting, isNew }: Claim): boolean => !isWaiting && !isNew
  return new Set(
    [...coming.filter(holds), ...coming.filter((claim) => !holds(claim))].slice(0, places).map(({ id }) => id),
  )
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
