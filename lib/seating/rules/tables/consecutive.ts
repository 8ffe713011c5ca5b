import { groupedBy } from "@/lib/kernel/grouped"
import type { BuiltTables } from "./problem"

/**
 * Moves whole parties up to empty tables of the same size, so that the unused tables are the last ones. The main table, and tables
 * with a locked guest, a closed seat or a requirement, stay as they are. `at` as in TableSearch.best.
 */
export function atConsecutiveTables({ rings, problem }: BuiltTables, at: readonly number[]): number[] {
  const named = new Set(
    problem.rules.flatMap((rule) => (rule.kind === "only" || rule.kind === "never" ? rule.tables : [])),
  )
  const pinned = new Set([...problem.blocked, ...problem.fixed.map(({ seat }) => seat)])
  let next = 0
  const tables = rings
    .map(({ seats }) => seats.map(() => next++))
    .filter((seats, table) => !named.has(table) && !seats.some((seat) => pinned.has(seat)))
  const moved = [...at]
  for (const alike of groupedBy(tables, (seats) => seats.length).values()) {
    const guests = alike
      .map((seats) => seats.map((seat) => at[seat] ?? -1))
      .filter((party) => party.some((guest) => guest >= 0))
      .flat()
    for (const [index, seat] of alike.flat().entries()) moved[seat] = guests[index] ?? -1
  }
  return moved
}

/** Closes the tables that are not needed, so that the others are full. One seat is left for a latecomer. */
export function withFewestTables(built: BuiltTables): BuiltTables {
  const { rings, problem, main } = built
  const blocked = new Set(problem.blocked)
  let needed = problem.guests - main.size + 1
  let next = 0
  for (const { table, seats } of rings) {
    const usable = seats.map(() => next++).filter((seat) => !blocked.has(seat))
    if (table.main) continue
    if (needed <= 0) for (const seat of usable) blocked.add(seat)
    needed -= usable.length
  }
  return { ...built, problem: { ...problem, blocked: [...blocked] } }
}
