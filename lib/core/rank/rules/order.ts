const UNRANKED = Number.MAX_SAFE_INTEGER

/** What speaks for somebody's place. `own`: their rank in the meeting. `inBody`: their rank in its body. */
export type RankClaims = {
  readonly personId: string | null
  readonly own?: number | null
  readonly inBody?: number | null
}

/**
 * The order of any set of people: by the meeting's own ranks, else by the body's, else by the office's order of `leaderIds`. The
 * rest follow as they are given.
 */
export function inOrderOfRank<Person>(
  people: readonly Person[],
  leaderIds: readonly string[],
  claimsOf: (person: Person) => RankClaims,
): Person[] {
  const positions = new Map<string | null, number>(leaderIds.map((id, at) => [id, at]))
  return people
    .map((person) => {
      const { personId, own, inBody } = claimsOf(person)
      return { person, own: own ?? UNRANKED, inBody: inBody ?? UNRANKED, inOffice: positions.get(personId) ?? UNRANKED }
    })
    .sort((a, b) => a.own - b.own || a.inBody - b.inBody || a.inOffice - b.inOffice)
    .map(({ person }) => person)
}
