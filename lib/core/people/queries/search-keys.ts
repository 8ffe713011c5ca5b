import { searchKeyOf } from "@/lib/core/names/rules/search-key"

const KEPT = 20_000
const known = new Map<string, string>()

/** Cached search keys, up to a limit, because the dictionary is slow and names repeat. */
export function knownSearchKey(name: string): string {
  const kept = known.get(name)
  if (kept !== undefined) return kept
  if (known.size >= KEPT) known.clear()
  const key = searchKeyOf(name)
  known.set(name, key)
  return key
}
