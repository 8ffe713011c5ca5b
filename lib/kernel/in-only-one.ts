/** The ids that are in one of two lists and not in the other. */
export function inOnlyOne(first: readonly string[] = [], second: readonly string[] = []): string[] {
  if (first.length === second.length && first.every((id, at) => id === second[at])) return []
  const ids = new Set(first)
  for (const id of new Set(second)) if (!ids.delete(id)) ids.add(id)
  return [...ids]
}
