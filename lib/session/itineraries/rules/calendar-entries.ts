import { withoutJoinDetails } from "@/lib/kernel/joining/details"
import type { ItineraryEntry } from "../schema"

/** A row of `RevisedEntry`. */
export type RevisedEntry = Pick<ItineraryEntry, "meetingId" | "title" | "startsAt" | "endsAt"> & {
  readonly revision: number
}

/** An entry that somebody has lost, as calendars cancel it. They lose its joining details too. */
export const asRemoved = (entry: ItineraryEntry): ItineraryEntry => ({
  ...withoutJoinDetails(entry),
  cancelled: true,
  removed: true,
})

const BLANK = { room: "", floor: "", venue: "", address: "", chairText: "", note: "", dress: "", seat: null } as const

/** Somebody's entries of the version with this `number`, each with its calendar sequence, and after them those that they have lost. */
export function withCalendarState(
  entries: readonly ItineraryEntry[],
  number: number,
  revised: readonly RevisedEntry[],
): ItineraryEntry[] {
  const left = new Map(revised.map((row) => [row.meetingId, row]))
  const present = entries.map((entry) => {
    const revision = left.get(entry.meetingId)?.revision ?? 0
    left.delete(entry.meetingId)
    return { ...entry, sequence: number - 1 + revision }
  })
  const lost = Array.from(
    left.values(),
    ({ revision, ...last }): ItineraryEntry => ({
      ...BLANK,
      ...last,
      role: "ATTEND",
      cancelled: true,
      removed: true,
      sequence: number - 1 + revision,
    }),
  )
  return [...present, ...lost]
}
