import { isHead } from "@/lib/core/people/rules/heads"
import type { Participant } from "@/lib/core/people/schema"
import type { InfeasibleFact } from "../../schema/infeasible"
import { partsOf, seatsBeside } from "../constraints/hall-index"
import { membersOf } from "../constraints/placed"
import { reservesWanted } from "../constraints/reserves"
import { type ChosenSeats, domainOf, type SeatingContext } from "./context"

/**
 * Contradictions that follow from the shape of the hall, each proven: people who must sit side by side without enough
 * adjacent seats, a delegation without a large enough connected area, locked members too far apart for one block, a
 * locked head behind a locked member. Null = none of these.
 */
export function forbiddenByShape(context: SeatingContext, chosen: ChosenSeats): InfeasibleFact | null {
  for (const constraint of chosen.constraints) {
    if (constraint.kind === "together" || constraint.kind === "nextTo") {
      const found = noRun(context, chosen, constraint)
      if (found) return found
    }
    if (constraint.kind === "contiguous") {
      for (const [group, members] of membersOf(constraint.groups, context.company)) {
        const bound = inHall(context, chosen, members)
        const kept = reservesWanted(chosen.constraints, context.company).get(group) ?? 0
        const spare = kept + members.reduce((sum, { companions }) => sum + companions, 0)
        const found = noBlock(
          context,
          chosen,
          group,
          bound.map(({ id }) => id),
          spare,
        )
        if (found) return found
      }
    }
    if (constraint.kind === "headsInFront") {
      for (const members of membersOf(constraint.groups, context.company).values()) {
        const found = headBehind(context, chosen, members)
        if (found) return found
      }
    }
    if (constraint.kind === "tellers") {
      const candidates = new Set(constraint.candidates)
      const ids = constraint.people.filter((id) => candidates.has(id) && context.company.personOf.has(id))
      if (ids.length > 0) return { code: "teller_is_candidate", ids }
    }
  }
  return null
}

function noRun(
  context: SeatingContext,
  chosen: ChosenSeats,
  { kind, people }: { readonly kind: "together" | "nextTo"; readonly people: readonly string[] },
): InfeasibleFact | null {
  const ids = people.filter((id) => context.company.personOf.has(id))
  const open = new Set(ids.flatMap((id) => domainOf(context, chosen, id)))
  const { left, right, seats } = context.index
  let longest = kind === "nextTo" ? (partsOf([...open], seatsBeside(context.index))[0]?.length ?? 0) : 0
  const tables = new Map<string, number>()
  for (const seat of kind === "together" ? open : []) {
    const table = seats[seat]?.table
    if (table !== undefined) {
      const count = (tables.get(table) ?? 0) + 1
      tables.set(table, count)
      longest = Math.max(longest, count)
    } else if (!open.has(left[seat] as number)) {
      let length = 0
      for (let at = seat; open.has(at); at = right[at] as number) length++
      longest = Math.max(longest, length)
    }
  }
  return ids.length > 1 && longest < ids.length ? { code: "no_run", people: ids.length, seats: longest, ids } : null
}

/** Members who certainly belong to the block: not on the stage, and not possibly on an accessible seat. */
function inHall(
  { company, index }: SeatingContext,
  { rules }: ChosenSeats,
  members: readonly Participant[],
): Participant[] {
  const stage = rules.filter(({ constraint, allowed }) => {
    return constraint.kind === "zone" && index.seats.some((seat, at) => seat.area === "stage" && allowed[at] === 1)
  })
  return members.filter(
    (member) =>
      !member.wheelchair && !company.onStage.has(member.id) && !stage.some((rule) => rule.people.has(member.id)),
  )
}

/**
 * Seats locked by others do not belong to the block, and every locked member must be inside it. `spare`: empty seats
 * kept for the block, which also connect it.
 */
function noBlock(
  context: SeatingContext,
  chosen: ChosenSeats,
  group: string,
  ids: readonly string[],
  spare: number,
): InfeasibleFact | null {
  const { around, seats } = context.index
  const own = new Set(ids)
  const foreign = new Set([...chosen.locked].flatMap(([id, seat]) => (own.has(id) ? [] : [seat])))
  const bound = chosen.rules.some((rule) => ids.some((id) => rule.people.has(id))) || chosen.locked.size > 0
  const hall = seats.flatMap((seat, at) => (seat.area === "stage" || seat.blocked || foreign.has(at) ? [] : [at]))
  const open = new Set(bound ? ids.flatMap((id) => domainOf(context, chosen, id)) : hall)
  const fixed = ids.filter((id) => chosen.locked.has(id))
  const free = new Set(hall)
  for (const [at, id] of fixed.entries()) {
    const steps = stepsFrom(chosen.locked.get(id) as number, free, around)
    for (const other of fixed.slice(at + 1)) {
      const far = steps.get(chosen.locked.get(other) as number) ?? seats.length
      if (far + 1 > ids.length + spare) {
        return { code: "block_too_long", people: ids.length, steps: far, ids: [id, other] }
      }
    }
  }
  const inside = spare > 0 ? hall : [...open].filter((seat) => !foreign.has(seat))
  const sizes = partsOf(inside, around).map((part) => part.filter((seat) => open.has(seat)).length)
  const largest = Math.max(0, ...sizes)
  return largest < ids.length && ids.length > 1
    ? { code: "block_too_small", people: ids.length, seats: largest, ids: [group] }
    : null
}

function stepsFrom(
  start: number,
  inside: ReadonlySet<number>,
  around: SeatingContext["index"]["around"],
): Map<number, number> {
  const steps = new Map([[start, 0]])
  const queue = [start]
  for (let at = 0; at < queue.length; at++) {
    const seat = queue[at] as number
    for (const next of around[seat] ?? []) {
      if (!inside.has(next) || steps.has(next)) continue
      steps.set(next, (steps.get(seat) ?? 0) + 1)
      queue.push(next)
    }
  }
  return steps
}

function headBehind(
  context: SeatingContext,
  chosen: ChosenSeats,
  members: readonly Participant[],
): InfeasibleFact | null {
  const row = (seat: number): number => context.index.seats[seat]?.rowIndex ?? 0
  const bound = inHall(context, chosen, members).filter(
    ({ id }) => chosen.locked.has(id) || chosen.rules.some((rule) => rule.people.has(id)),
  )
  const rows = new Map(bound.map(({ id }) => [id, domainOf(context, chosen, id).map(row)]))
  for (const head of bound.filter(isHead)) {
    const foremost = Math.min(...(rows.get(head.id) ?? []))
    const before = bound.find(({ id }) => id !== head.id && Math.max(...(rows.get(id) ?? [0])) < foremost)
    if (before && Number.isFinite(foremost)) return { code: "head_behind", ids: [head.id, before.id] }
  }
  return null
}
