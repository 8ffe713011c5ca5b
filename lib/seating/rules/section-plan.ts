import type { Category, Participant } from "@/lib/core/people/schema"
import type { SeatingSettings } from "../schema"
import { type Delegation, delegationBlocks, delegationSeats, fittingDelegations } from "./delegations"
import type { Grid, GridSeat } from "./grid"
import { seatsNeeded, zoneSeats } from "./zone"

/** A zone to be placed: deputies by delegation, others as one list. */
export type ZoneInput = { category: Category; delegations: Delegation[]; people: Participant[] }

export type ZonePlace =
  | { category: Category; delegation: Delegation; seats: GridSeat[] }
  | { category: Category; delegation: null; people: Participant[]; seats: GridSeat[] }

export type SectionPlan = { places: ZonePlace[]; left: ZoneInput[]; gap: number }

type Attempt = { gap: number; shared: boolean; reserve: boolean }

/**
 * Places the zones one after another in one section. Tries whole columns per delegation with the wanted empty rows
 * between zones, then with fewer, then without; then the same with shared columns. If the section is too small, the
 * front zones get what they need, and `left` goes to the next section.
 */
export function planSection(
  grid: Grid,
  asks: readonly ZoneInput[],
  settings: SeatingSettings,
  axis: number,
): SectionPlan {
  let last: SectionPlan = { places: [], left: [...asks], gap: 0 }
  for (const attempt of attempts(settings.gapRows)) {
    last = tryPlan(grid, asks, settings, axis, attempt)
    if (last.left.length === 0) return last
  }
  return last
}

function attempts(gapRows: number): Attempt[] {
  const list: Attempt[] = []
  for (const shared of [false, true]) {
    for (let gap = gapRows; gap >= 0; gap--) list.push({ gap, shared, reserve: true })
  }
  list.push({ gap: 0, shared: false, reserve: false }, { gap: 0, shared: true, reserve: false })
  return list
}

function tryPlan(
  grid: Grid,
  asks: readonly ZoneInput[],
  settings: SeatingSettings,
  axis: number,
  attempt: Attempt,
): SectionPlan {
  const plan: SectionPlan = { places: [], left: [], gap: attempt.gap }
  let row = 0
  for (const [index, ask] of asks.entries()) {
    const end = attempt.reserve ? rowsBefore(grid, asks.slice(index + 1), attempt.gap) : grid.rows.length
    const used =
      ask.category === "DEPUTY"
        ? placeDelegations(grid, row, end, ask, attempt, settings, plan)
        : placePeople(grid, row, end, ask, axis, plan)
    row += used > 0 ? used + attempt.gap : 0
  }
  return plan
}

/** The first row that must stay free, so that the following zones fit behind. */
function rowsBefore(grid: Grid, following: readonly ZoneInput[], gap: number): number {
  let end = grid.rows.length
  for (const input of [...following].reverse()) {
    let wanted = askedSeats(input)
    while (wanted > 0 && end > 0) {
      end--
      wanted -= grid.rows[end]?.length ?? 0
    }
    end -= gap
  }
  return Math.max(0, end)
}

const askedSeats = (input: ZoneInput): number =>
  seatsNeeded(input.people) + input.delegations.reduce((sum, delegation) => sum + delegationSeats(delegation), 0)

function placeDelegations(
  grid: Grid,
  from: number,
  to: number,
  input: ZoneInput,
  attempt: Attempt,
  settings: SeatingSettings,
  plan: SectionPlan,
): number {
  const whole = delegationBlocks(grid, from, to, input.delegations, attempt.shared, settings)
  if (whole || attempt.reserve || !attempt.shared) {
    if (!whole) plan.left.push(input)
    return whole ? push(plan, input, input.delegations, whole.seats, whole.rows) : 0
  }
  const seats = grid.rows.slice(from, to).reduce((sum, row) => sum + row.length, 0)
  const [fitting, there] = fittingDelegations(input.delegations, seats)
  const part =
    delegationBlocks(grid, from, to, fitting, false, settings) ??
    delegationBlocks(grid, from, to, fitting, true, settings)
  plan.left.push({ ...input, delegations: part ? there : input.delegations })
  return part ? push(plan, input, fitting, part.seats, part.rows) : 0
}

function push(
  plan: SectionPlan,
  input: ZoneInput,
  delegations: readonly Delegation[],
  seats: ReadonlyMap<string, GridSeat[]>,
  rows: number,
): number {
  for (const delegation of delegations) {
    plan.places.push({ category: input.category, delegation, seats: seats.get(delegation.key) ?? [] })
  }
  return rows
}

function placePeople(grid: Grid, from: number, to: number, input: ZoneInput, axis: number, plan: SectionPlan): number {
  const rows = grid.rows.slice(from, Math.max(from, to))
  const seats = zoneSeats(rows, askedSeats(input), axis)
  const fitting: Participant[] = []
  let free = seats.length
  for (const person of input.people) {
    free -= 1 + person.companions
    if (free < 0) break
    fitting.push(person)
  }
  const there = input.people.slice(fitting.length)
  if (there.length > 0) plan.left.push({ ...input, people: there })
  if (fitting.length === 0) return 0
  plan.places.push({ category: input.category, delegation: null, people: fitting, seats })
  const furthest = seats.reduce((most, place) => Math.max(most, place.row), from)
  return furthest - from + 1
}
