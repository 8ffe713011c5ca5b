import type { SeatGiven, SeatHallInput, SeatHold, SeatReserve, SeatTaken } from "../schema"
import { type Constraint, type ConstraintVerdict, isBetweenPeople } from "../schema/constraint"
import { type PlacedPeople, placedOf } from "./constraints/placed"
import { withReasons, zonedReason } from "./constraints/reasons"
import type { SeatRule } from "./constraints/seat-rules"
import type { Company } from "./constraints/who-where"
import { chosenOf, groundOf } from "./feasible/context"
import { isSmall } from "./feasible/refute"
import { searchAll } from "./feasible/search"
import { improve } from "./improve/improve"

export type ObeyInput = {
  input: SeatHallInput
  company: Company
  constraints: readonly Constraint[]
  rules: readonly SeatRule[]
  locks: readonly SeatTaken[]
  assignments: SeatGiven[]
  holds: SeatHold[]
  reserves: SeatReserve[]
}

const STEPS = 200_000

export type Obeyed = {
  assignments: SeatGiven[]
  holds: SeatHold[]
  reserves: SeatReserve[]
  verdicts: ConstraintVerdict[]
}

/** Repairs the violated requirements of a finished layout seat by seat, and records the reasons. */
export function obeyConstraints(fields: ObeyInput): Obeyed {
  const { input, constraints, rules, locks, holds, reserves } = fields
  if (constraints.length === 0) return { assignments: fields.assignments, holds, reserves, verdicts: [] }
  const placed = placedOf({ ...input, seats: [...fields.assignments, ...locks], holds, reserves }, fields.company)
  const fixed = new Set([
    ...locks.map((lock) => lock.participationId),
    ...fields.assignments
      .filter((assignment) => assignment.seatId.startsWith("stage/"))
      .map((assignment) => assignment.participationId),
    ...holds.map((hold) => hold.forParticipationId),
    ...keepAccessible(fields, placed),
  ])
  const given = zoned(fields.assignments, rules, placed.index.at)
  let done = improve({ placed, constraints, rules, given: fields.assignments, fixed })
  const tried = done.verdicts.some((verdict) => verdict.hard && !verdict.holds) ? bySearch(fields) : null
  if (tried) {
    for (const { participationId, seatId } of tried.seats) seatAt(placed, participationId, seatId)
    done = improve({ placed, constraints, rules, given: [], fixed })
  }
  const assignments = withReasons(given, placed, done.decidedBy, done.gaveWayTo, tried !== null)
  return { assignments, holds, reserves: tried ? [] : reserves, verdicts: done.verdicts }
}

/** Who stays on their accessible seat: everybody but those whom a hard requirement may have to move. No wish outweighs it. */
function keepAccessible({ assignments, constraints, rules }: ObeyInput, { index }: PlacedPeople): string[] {
  const isHard = ({ weight }: Constraint): boolean => weight === "hard"
  const bound = new Set(constraints.filter(isHard).flatMap((hard) => (isBetweenPeople(hard) ? hard.people : [])))
  const mayStay = ({ participationId: id, seatId }: SeatGiven): boolean =>
    !bound.has(id) &&
    rules.every(
      ({ constraint, people, allowed }) =>
        !isHard(constraint) || !people.has(id) || allowed[index.at.get(seatId) ?? -1] === 1,
    )
  return assignments
    .filter((assignment) => assignment.reason.code === "accessible_seat" && mayStay(assignment))
    .map(({ participationId }) => participationId)
}

/**
 * For small halls where single steps did not help: finds a plan that fulfils all hard requirements by exhaustive
 * search.
 */
function bySearch({ input, holds, assignments, locks }: ObeyInput): { seats: SeatTaken[] } | null {
  const context = groundOf(input)
  const seated = new Set([...assignments, ...locks].map((assignment) => assignment.participationId))
  if (!isSmall(context) || holds.length > 0 || seated.size < context.people.length) return null
  const found = searchAll(context, chosenOf(context, context.elements), context.people, { steps: STEPS })
  return found.answer === "possible" ? found : null
}

function seatAt(placed: PlacedPeople, id: string, seatId: string): void {
  const from = placed.seatOf.get(id)
  const seat = placed.index.at.get(seatId) as number
  if (from !== undefined && placed.takenBy[from] === id) placed.takenBy[from] = null
  placed.seatOf.set(id, seat)
  placed.takenBy[seat] = id
  placed.kept[seat] = 0
}

/** Changes the reason where a zone requirement decided the seat. */
function zoned(given: readonly SeatGiven[], rules: readonly SeatRule[], at: ReadonlyMap<string, number>): SeatGiven[] {
  const zones = rules.filter(({ constraint }) => constraint.kind === "zone")
  if (zones.length === 0) return [...given]
  return given.map((assignment) => {
    const seat = at.get(assignment.seatId) ?? -1
    const zone = zones.find((rule) => rule.people.has(assignment.participationId) && rule.allowed[seat] === 1)
    return zone ? { ...assignment, reason: zonedReason(assignment.reason, zone.constraint) } : assignment
  })
}
