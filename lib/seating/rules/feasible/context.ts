import type { Participant } from "@/lib/core/people/schema"
import type { SeatHallInput, SeatTaken } from "../../schema"
import type { Constraint } from "../../schema/constraint"
import { type HallIndex, hallIndex } from "../constraints/hall-index"
import { type SeatRule, seatRulesOf } from "../constraints/seat-rules"
import { type Company, companyOf } from "../constraints/who-where"
import { readLocks } from "../locks"

/** An element that could be dropped: a hard requirement, or one person's lock. */
export type Element = { kind: "constraint"; constraint: Constraint } | { kind: "lock"; lock: SeatTaken }

/** The data of one meeting that does not depend on the chosen requirements. */
export type SeatingContext = {
  index: HallIndex
  company: Company
  people: readonly Participant[]
  usable: Uint8Array
  rules: readonly SeatRule[]
  elements: readonly Element[]
  /** The complete input, used to judge plans. */
  input: SeatHallInput
}

export function groundOf(input: SeatHallInput): SeatingContext {
  const index = hallIndex(input.geometry)
  const company = companyOf(input)
  const hard = (input.constraints ?? []).filter((constraint) => constraint.active && constraint.weight === "hard")
  const { locks } = readLocks(input, company)
  return {
    index,
    company,
    people: company.people,
    usable: Uint8Array.from(index.seats, (seat) => (seat.blocked ? 0 : 1)),
    rules: seatRulesOf(hard, index, company),
    elements: [
      ...hard.map((constraint): Element => ({ kind: "constraint", constraint })),
      ...locks.map((lock): Element => ({ kind: "lock", lock })),
    ],
    input,
  }
}

/** A selection of elements, separated by type. */
export type ChosenSeats = {
  constraints: readonly Constraint[]
  rules: readonly SeatRule[]
  /** Person → seat number. */
  locked: ReadonlyMap<string, number>
}

export function chosenOf({ rules, index }: SeatingContext, elements: readonly Element[]): ChosenSeats {
  const constraints = elements.flatMap((element) => (element.kind === "constraint" ? [element.constraint] : []))
  const ids = new Set(constraints.map(({ id }) => id))
  const locked = new Map(
    elements.flatMap((element): [string, number][] =>
      element.kind === "lock" ? [[element.lock.participationId, index.at.get(element.lock.seatId) as number]] : [],
    ),
  )
  return { constraints, rules: rules.filter(({ constraint }) => ids.has(constraint.id)), locked }
}

/**
 * True when rules for this person alone allow the seat. The stage is for people who belong there or are sent there by a
 * requirement.
 */
export function domainOf(
  { index, company, usable }: SeatingContext,
  { rules, locked }: ChosenSeats,
  id: string,
): number[] {
  const fixed = locked.get(id)
  const own = rules.filter((rule) => rule.people.has(id))
  const called = own.some(({ constraint }) => constraint.kind === "zone")
  const mayStage = called || company.onStage.has(id)
  const fits = (seat: number): boolean =>
    usable[seat] === 1 &&
    (mayStage || index.seats[seat]?.area !== "stage") &&
    own.every((rule) => rule.allowed[seat] === 1)
  if (fixed !== undefined) {
    return usable[fixed] === 1 && own.every((rule) => rule.allowed[fixed] === 1) ? [fixed] : []
  }
  return index.seats.flatMap((_, seat) => (fits(seat) ? [seat] : []))
}
