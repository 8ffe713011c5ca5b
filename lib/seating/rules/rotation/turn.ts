/** The number of a session within its term (from 1) and the number of sessions, for rotation. */
export type Turn = { readonly session: number; readonly sessionsInTerm: number }

type Customs = { readonly sessionOfTerm?: number; readonly sessionsInTerm?: number }

export const turnOf = ({ sessionOfTerm = 1, sessionsInTerm = 5 }: Customs): Turn => ({
  session: sessionOfTerm,
  sessionsInTerm,
})

/** Years since the first session, 0 … T−1. Sessions beyond the term begin again. */
const yearsOf = ({ session, sessionsInTerm }: Turn): number => (session - 1) % Math.max(1, sessionsInTerm)

/**
 * How many people have moved from the front to the back since the first session: round(t·n/T). After T
 * sessions, everybody has been among the first n/T.
 */
export const memberShift = (members: number, turn: Turn): number =>
  Math.round((yearsOf(turn) * members) / Math.max(1, turn.sessionsInTerm))

/**
 * How many places the delegations have moved: `step` per year (NPC: 7 of 35 delegations), or by default round(t·D/T),
 * so that each part has been in the centre once in T sessions.
 */
export const blockShift = (delegations: number, turn: Turn, step: number | null): number => {
  if (delegations === 0) return 0
  const shift = step === null ? memberShift(delegations, turn) : yearsOf(turn) * step
  return shift % delegations
}

/** The list from index `shift` on, followed by its beginning. */
export const movedOn = <T>(list: readonly T[], shift: number): T[] => [...list.slice(shift), ...list.slice(0, shift)]

/**
 * Delegations (0 first, in their fixed order) by distance from the centre at this session. The middle ones move to the
 * sides, and those at the sides back to the middle.
 */
export const blockOrder = (
  delegations: number,
  session: number,
  sessionsInTerm: number,
  step: number | null,
): number[] =>
  movedOn(
    Array.from({ length: delegations }, (_, index) => index),
    blockShift(delegations, { session, sessionsInTerm }, step),
  )
