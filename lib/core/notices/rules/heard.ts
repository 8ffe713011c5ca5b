import { isSame } from "@/lib/kernel/same"
import type { HeardRow } from "../schema/heard"
import { FIRST_ROLES, INVITATION, PLAN_PART } from "../schema/heard"

/**
 * The values that a person may believe, by key. The first is the last that they are known to have heard. Each further one stood in
 * a text that was copied, and so may have been sent. `rows`: of one part, oldest first.
 */
export function possibleBeliefs(rows: readonly HeardRow[]): Map<string, unknown[]> {
  const beliefs = new Map<string, unknown[]>()
  const previous = new Map<string, HeardRow>()
  for (const row of rows) {
    const values = beliefs.get(row.key) ?? []
    const mayBeHeard = previous.get(row.key)?.copiedFor.length !== 0
    if (mayBeHeard && !values.some((value) => isSame(value, row.value))) beliefs.set(row.key, [...values, row.value])
    previous.set(row.key, row)
  }
  return beliefs
}

const FIRST_NOTICE_PARTS = [PLAN_PART, "lodging", "buses", "meals", "materials"]

/** Somebody who cannot have heard of the event gets a first notice, which has their plan and its arrangements as they are now. */
export function withoutUnheardChanges(rows: readonly HeardRow[]): readonly HeardRow[] {
  const first = rows.find(({ part, key }) => part === PLAN_PART && key === INVITATION)
  if (!first || first.value || first.copiedFor.length > 0) return rows
  return rows.filter((row) => row === first || row.key === FIRST_ROLES || !FIRST_NOTICE_PARTS.includes(row.part))
}
