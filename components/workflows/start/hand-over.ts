import type { DroppedFile } from "./use-dropped-files"

type Handed = { files: readonly DroppedFile[]; venue?: string }

// Files cannot stand in an address, and the server keeps none. They wait here while the browser moves to the next page.
const waiting = new Map<string, Handed>()

/** Leaves files for the guided page of this event, which imports them. */
export const handOver = (eventId: string, handed: Handed): void => void waiting.set(eventId, handed)

/** The files that were left for this event. They are given once. */
export function takeOver(eventId: string): Handed {
  const handed = waiting.get(eventId) ?? { files: [] }
  waiting.delete(eventId)
  return handed
}
