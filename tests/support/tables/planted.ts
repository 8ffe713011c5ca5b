import type { Participant } from "@/lib/core/people/schema"
import { layOutTables, type WantedTable } from "@/lib/core/venues/rules/floor-plan/first-layout"
import { hallGeometry } from "@/lib/core/venues/rules/geometry"
import { seatRuns } from "@/lib/core/venues/rules/seat-runs"
import { drawn, nextState } from "@/lib/kernel/random"
import { type SeatHallInput, type SeatTaken, seatingSettings } from "@/lib/seating/schema"
import { type Constraint, constraint } from "@/lib/seating/schema/constraint"
import { person } from "../plain"

/** A dinner of an ordinary event at round tables. */
export const dinnerAt = (
  tables: readonly (number | WantedTable)[],
  participants: readonly Participant[],
  more: Partial<SeatHallInput> = {},
): SeatHallInput => ({
  geometry: hallGeometry(
    layOutTables(
      "Ballroom",
      tables.map((table) => (typeof table === "number" ? { chairs: table } : table)),
    ),
  ),
  participants,
  attendIds: participants.map(({ id }) => id),
  chairGroup: null,
  kind: "MEAL",
  settings: seatingSettings.parse({}),
  customs: {
    evenRule: "E1",
    twoPersonRule: "sameAsEven",
    strokeRule: "name",
    strokeTie: "structure",
    eventType: "ordinary",
  },
  locked: [],
  ...more,
})

/** Whole numbers from 0 to `count` − 1. */
export function seededDice(seed: number): (count: number) => number {
  let state = seed
  return (count) => {
    state = nextState(state)
    return Math.floor(drawn(state) * count)
  }
}

type Size = { readonly tables: number; readonly chairs: number; readonly parties: number; readonly rules: number }
type Sitter = { id: string; seatId: string; table: string; guestOfId?: string }

/** Fills every chair with parties of two to four and single guests. */
function plantParties(input: SeatHallInput, parties: number, below: (count: number) => number): Sitter[][] {
  const runs = seatRuns(input.geometry)
  return runs.map(({ seats }, number) => {
    const sitters: Sitter[] = seats.map(({ id, table = "" }) => ({ id: `guest ${id}`, seatId: id, table }))
    const count = Math.floor((parties * (number + 1)) / runs.length) - Math.floor((parties * number) / runs.length)
    for (let party = 1, at = 0; party <= count; party++) {
      const size = Math.min([2, 2, 2, 3, 4][below(5)] as number, seats.length - at - 2 * (count - party))
      for (const guest of sitters.slice(at + 1, at + size)) guest.guestOfId = sitters[at]?.id
      at += size
    }
    return sitters
  })
}

/** A dinner without a spare chair, and hard rules that `solution` keeps. The list is shuffled, and colleagues are scattered over the solution. */
export function plantedDinner(seed: number, size: Size): { input: SeatHallInput; solution: SeatTaken[] } {
  const below = seededDice(seed)
  const empty = dinnerAt(new Array<number>(size.tables).fill(size.chairs), [])
  const tables = plantParties(empty, size.parties, below)
  const constraints = Array.from({ length: size.rules }, (_, number): Constraint => {
    const first = below(size.tables)
    const here = tables[first] as Sitter[]
    const there = tables[(first + 1 + below(size.tables - 1)) % size.tables] as Sitter[]
    const at = below(size.chairs - 1)
    const who = { people: [here[at]?.id] }
    const rules = [
      { kind: "nextTo", people: [here[at]?.id, here[at + 1]?.id] },
      { kind: "together", people: [here[at]?.id, here[(at + 1 + below(size.chairs - 1)) % size.chairs]?.id] },
      { kind: "apart", people: [here[at]?.id, there[below(size.chairs)]?.id] },
      { kind: "zone", who, where: { tables: [here[0]?.table] } },
      { kind: "keepOut", who, where: { tables: [there[0]?.table] } },
    ]
    return constraint.parse({ id: `rule-${number}`, ...rules[number % rules.length] })
  })
  const participants = tables.flat().map(({ id, guestOfId }) =>
    person(id, {
      listNumber: below(99_999),
      ...(guestOfId ? { guestOfId } : { unit: `Firm ${below(size.tables)}` }),
    }),
  )
  return {
    input: { ...empty, participants, attendIds: participants.map(({ id }) => id), constraints },
    solution: tables.flat().map(({ id, seatId }) => ({ participationId: id, seatId })),
  }
}
