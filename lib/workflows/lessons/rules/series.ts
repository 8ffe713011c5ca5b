import { withOrdinal } from "@/lib/core/events/rules/series"

export type InSeries = {
  readonly kind: string
  readonly bodyId: string | null
  readonly title: string
  readonly startsOn: string
}

const unnumbered = (title: string): string => withOrdinal(title, 1).replace(/\d{4}/g, "")

/**
 * Whether an event is a later one of the same sort: of the same body, or of the same title but for its numbers. Of two sessions,
 * one that names no body may follow any other.
 */
export function follows(later: InSeries, earlier: InSeries): boolean {
  if (later.startsOn <= earlier.startsOn) return false
  if (later.bodyId !== null && later.bodyId === earlier.bodyId) return true
  if (later.kind !== earlier.kind) return false
  const lacksBody = later.bodyId === null || earlier.bodyId === null
  return unnumbered(later.title) === unnumbered(earlier.title) || (later.kind === "event" && lacksBody)
}
