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
