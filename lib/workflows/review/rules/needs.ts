import type { PendingChange } from "../schema"

type Needing = Pick<PendingChange, "key" | "needs">

/** These keys, and those of all changes that need one of them. */
export function holdingBack(changes: readonly Needing[], keys: readonly string[]): string[] {
  const heldKeys = new Set(keys)
  for (const key of heldKeys) for (const change of changes) if (change.needs.includes(key)) heldKeys.add(change.key)
  return [...heldKeys]
}

/** `heldKeys` without these changes and all that they need. */
export function releasing(changes: readonly Needing[], heldKeys: readonly string[], keys: readonly string[]): string[] {
  const released = new Set(keys)
  for (const key of released)
    for (const needed of changes.find((change) => change.key === key)?.needs ?? []) released.add(needed)
  return heldKeys.filter((key) => !released.has(key))
}
