import { isHead } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import type { SeatTaken } from "../../schema"
import { isBetweenPeople } from "../../schema/constraint"
import { headsBehind, notSideBySide, notTogether, splitBlock, tooClose } from "../constraints/breaches"
import { judgePlaced } from "../constraints/judge"
import { membersOf, type PlacedPeople, placedOf } from "../constraints/placed"
import { type ChosenSeats, domainOf, type SeatingContext } from "./context"

/** The remaining steps, shared by all searches for one answer. */
export type Budget = { steps: number }

/** A plan that fulfils everything. "impossible": all possibilities were tried. "unknown": there were too many. */
export type Searched = { answer: "possible"; seats: SeatTaken[] } | { answer: "impossible" } | { answer: "unknown" }

/**
 * Tries all ways to seat these people so that the chosen requirements are fulfilled. Stops when the steps in `budget`
 * are used up. Requirements between people are judged like those of plans. For some of a meeting's people, pass only
 * the requirements about them: what is impossible for them is impossible for all.
 */
export function searchAll(
  context: SeatingContext,
  chosen: ChosenSeats,
  people: readonly Participant[],
  budget: Budget,
): Searched {
  const domains = new Map(people.map(({ id }) => [id, domainOf(context, chosen, id)]))
  const order = inOrder(people, chosen, domains)
  const placed = placedOf({ ...context.input, seats: [], holds: [], reserves: [] })
  const checks = checksBy(order, chosen, context)
  const alike = likeBefore(order, chosen, context)
  const sit = (at: number): "possible" | "impossible" | "unknown" => {
    const id = order[at]
    if (id === undefined) return "possible"
    const before = alike.get(id)
    const least = before === undefined ? -1 : (placed.seatOf.get(before) as number)
    for (const seat of domains.get(id) ?? []) {
      if (placed.takenBy[seat] !== null || seat <= least) continue
      if (--budget.steps < 0) return "unknown"
      placed.takenBy[seat] = id
      placed.seatOf.set(id, seat)
      if ((checks.get(id) ?? []).every((check) => check(placed))) {
        const found = sit(at + 1)
        if (found !== "impossible") return found
      }
      placed.takenBy[seat] = null
      placed.seatOf.delete(id)
    }
    return "impossible"
  }
  const answer = sit(0)
  if (answer !== "possible") return { answer }
  const seats = order.map((id) => {
    return { participationId: id, seatId: context.index.seats[placed.seatOf.get(id) as number]?.id ?? "" }
  })
  return { answer, seats }
}

/** People with the fewest seats first, linked people and delegations together, so that violations are found early. */
function inOrder(
  people: readonly Participant[],
  { constraints }: ChosenSeats,
  domains: ReadonlyMap<string, number[]>,
): string[] {
  const circle = new Map<string, string>()
  for (const constraint of constraints) {
    if (isBetweenPeople(constraint)) for (const id of constraint.people) circle.set(id, circle.get(id) ?? constraint.id)
  }
  const home = (person: Participant): string => circle.get(person.id) ?? person.groupId ?? ""
  const size = (person: Participant): number => domains.get(person.id)?.length ?? 0
  const least = new Map<string, number>()
  for (const person of people)
    least.set(home(person), Math.min(least.get(home(person)) ?? Number.MAX_SAFE_INTEGER, size(person)))
  return [...people]
    .sort(
      (a, b) =>
        (least.get(home(a)) ?? 0) - (least.get(home(b)) ?? 0) ||
        (home(a) < home(b) ? -1 : home(a) > home(b) ? 1 : 0) ||
        size(a) - size(b) ||
        (a.id < b.id ? -1 : 1),
    )
    .map(({ id }) => id)
}

type Check = (placed: PlacedPeople) => boolean

/**
 * Checks that are possible as soon as somebody is placed: violations that later people cannot repair (too close, not
 * adjacent, a head behind), and whole blocks once they are complete. Seat rules are already applied to the domains.
 */
function checksBy(
  order: readonly string[],
  { constraints }: ChosenSeats,
  context: SeatingContext,
): Map<string, Check[]> {
  const at = new Map(order.map((id, index) => [id, index]))
  const checks = new Map<string, Check[]>(order.map((id) => [id, []]))
  const atLast = (ids: readonly string[], check: Check): void => {
    const known = ids.filter((id) => at.has(id)).sort((a, b) => (at.get(a) as number) - (at.get(b) as number))
    checks.get(known.at(-1) ?? "")?.push(check)
  }
  for (const constraint of constraints) {
    if (constraint.kind === "apart")
      for (const id of constraint.people) checks.get(id)?.push(apartOf(id, constraint.people, constraint.distance))
    else if (constraint.kind === "together") {
      for (const id of constraint.people) checks.get(id)?.push(reachOf(constraint.people))
      atLast(constraint.people, (placed) => notTogether(placed, constraint.people).cost === 0)
    } else if (constraint.kind === "nextTo") {
      atLast(constraint.people, (placed) => notSideBySide(placed, constraint.people).cost === 0)
    } else if (constraint.kind === "headsInFront") {
      for (const members of membersOf(constraint.groups, context.company).values()) {
        for (const { id } of members) checks.get(id)?.push((placed) => headsBehind(placed, members).cost === 0)
      }
    } else if (constraint.kind === "contiguous") {
      for (const [group, members] of membersOf(constraint.groups, context.company)) {
        const ids = members.map(({ id }) => id)
        atLast(ids, (placed) => splitBlock(placed, group, members).cost === 0)
      }
    } else if (constraint.kind === "reserve" || constraint.kind === "noLoneSeat") {
      atLast(order, (placed) => judgePlaced(placed, [constraint], [])[0]?.holds !== false)
    }
  }
  return checks
}

/** True while the people placed so far are within one group of adjacent seats, or at one table. */
const reachOf =
  (ids: readonly string[]): Check =>
  ({ index, seatOf }) => {
    const seats = ids.flatMap((id) => index.seats[seatOf.get(id) ?? -1] ?? [])
    const [first] = seats
    if (!first) return true
    if (first.table !== undefined) return seats.every(({ table }) => table === first.table)
    const places = seats.map(({ seatIndex }) => seatIndex)
    const sameRow = seats.every(
      ({ area, rowIndex, block }) => area === first.area && rowIndex === first.rowIndex && block === first.block,
    )
    return sameRow && Math.max(...places) - Math.min(...places) < ids.length
  }

const apartOf =
  (id: string, ids: readonly string[], distance: number): Check =>
  ({ index, seatOf }) => {
    const own = index.seats[seatOf.get(id) as number]
    return ids.every((other) => {
      const seat = other === id ? undefined : index.seats[seatOf.get(other) ?? -1]
      return !own || !seat || !tooClose(own, seat, distance)
    })
  }

/**
 * People who are equal in all relevant respects sit in a fixed order, so that plans that differ only in who of them
 * sits where are tried once.
 */
function likeBefore(
  order: readonly string[],
  { constraints, rules, locked }: ChosenSeats,
  { company }: SeatingContext,
): Map<string, string> {
  const circles = new Set(constraints.flatMap((constraint) => (isBetweenPeople(constraint) ? constraint.people : [])))
  const before = new Map<string, string>()
  const last = new Map<string, string>()
  const signs = new Map<string, string>()
  for (const [index, rule] of rules.entries()) {
    for (const id of rule.people) signs.set(id, `${signs.get(id) ?? ""},${index}`)
  }
  for (const id of order) {
    if (circles.has(id) || locked.has(id)) continue
    const person = company.personOf.get(id) as Participant
    const { category, groupId, wheelchair } = person
    const key = [signs.get(id), category, groupId, wheelchair, isHead(person), company.onStage.has(id)].join("|")
    const known = last.get(key)
    if (known !== undefined) before.set(id, known)
    last.set(key, id)
  }
  return before
}
