import type { PendingChange } from "../schema"

type Needing = Pick<PendingChange, "key" | "needs">

/** These keys, and those of all changes that need one of them. */
export function holdingBack(changes: readonly Needing[], keys: readonly string[]): string[] {
  const held = new Set(keys)
  for (const key of held) for (const change of changes) if (change.needs.includes(key)) held.add(change.key)
  return [...held]
}

/** `held` without these changes and all that they need. */
export function releasing(changes: readonly Needing[], held: readonly string[], keys: readonly string[]): string[] {
  const released = new Set(keys)
  for (const key of released)
    for (const needed of changes.find((change) => change.key === key)?.needs ?? []) released.add(needed)
  return held.filter((key) => !released.has(key))
}
