import { HANGING, type RosterRow } from "../schema"

export type PersonDependents = Record<(typeof HANGING)[number], number>

/** The total of what would be deleted with these people. */
export function sumDependents(rows: readonly Pick<RosterRow, "hanging">[]): PersonDependents {
  const total: PersonDependents = { seats: 0, tasks: 0, scopes: 0, receipts: 0, links: 0 }
  for (const { hanging } of rows) for (const [index, kind] of HANGING.entries()) total[kind] += hanging[index] ?? 0
  return total
}
