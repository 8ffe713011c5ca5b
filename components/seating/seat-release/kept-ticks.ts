/** The ticked lines of a read-aloud list, stored in this browser, so that a reload loses nothing. */
const keyOf = (listId: string): string => `huiwu-read-${listId}`

export function ticksKept(listId: string): string[] {
  try {
    const kept: unknown = JSON.parse(window.localStorage.getItem(keyOf(listId)) ?? "[]")
    return Array.isArray(kept) ? kept.filter((tick) => typeof tick === "string") : []
  } catch {
    // Storage is not available (private window, policy). The ticks last until the page is closed.
    return []
  }
}

export function keepTicks(listId: string, ticks: Iterable<string>): void {
  try {
    window.localStorage.setItem(keyOf(listId), JSON.stringify([...ticks]))
  } catch {
    // See above.
  }
}
