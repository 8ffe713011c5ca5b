import type { DroppedFile } from "./use-dropped-files"

// Files cannot stand in an address, and the server keeps none. They wait here while the browser moves to the next page.
const waiting = new Map<string, readonly DroppedFile[]>()

/** Leaves files for the guided page of this event, which imports them. */
export const handOver = (eventId: string, files: readonly DroppedFile[]): void => void waiting.set(eventId, files)

/** The files that were left for this event. They are given once. */
export function takeOver(eventId: string): readonly DroppedFile[] {
  const files = waiting.get(eventId) ?? []
  waiting.delete(eventId)
  return files
}
