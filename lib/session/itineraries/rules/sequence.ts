import { pickJoinDetails, withoutJoinDetails } from "@/lib/kernel/joining/details"
import { pick } from "@/lib/kernel/pick"
import { isSame } from "@/lib/kernel/same"
import type { Change, ItineraryEntry } from "../schema"
import { diffItineraries, placeOf } from "./diff"

/** A person's part of the last version. `listed`: the person was in that plan, not only kept for calendars. */
export type EarlierPart = { entries: readonly ItineraryEntry[]; listed: boolean }
/** `revised`: the entries that differ in anything from the last version. */
export type PersonalVersion = { entries: ItineraryEntry[]; revised: ItineraryEntry[]; changes: Change[] }

/**
 * A person's part of a new version: the changes since the last one, and the lines with their calendar sequence. Removed
 * lines are kept as cancelled, so that subscribed calendars delete them. `fresh` is null when the person is not in the
 * new plan.
 */
export function follow(earlier: EarlierPart | null, fresh: readonly ItineraryEntry[] | null): PersonalVersion {
  const old = earlier?.entries ?? []
  const now = fresh ?? []
  const changes = diffItineraries(old, now)
  const touched = new Set(changes.flatMap((change) => ("meetingId" in change ? change.meetingId : [])))
  const known = new Map(old.map((entry) => [entry.meetingId, entry]))
  const entries = now.map((entry) => {
    const previous = known.get(entry.meetingId)
    if (!previous) return { ...entry, sequence: 0 }
    const isRevised = touched.has(entry.meetingId) || !isSame(calendarFacts(previous), calendarFacts(entry))
    return { ...entry, sequence: previous.sequence + Number(isRevised) }
  })
  const present = new Set(now.map((entry) => entry.meetingId))
  for (const gone of old) if (!present.has(gone.meetingId)) entries.push(takenOut(gone))
  const revised = entries.filter((entry) => !isSame(entry, known.get(entry.meetingId)))
  return { entries, revised, changes: joinedOrLeft(earlier, fresh) ?? changes }
}

/** What a calendar shows of a line. It also changes where nobody is notified, as for a new chair or during leave. */
const calendarFacts = (entry: ItineraryEntry): object => ({
  ...pick(entry, ["title", "startsAt", "endsAt", "floor", "address", "chairText", "dress", "note", "cancelled"]),
  ...pickJoinDetails(entry),
  place: placeOf(entry),
  seat: entry.seat && pick(entry.seat, ["section", "row", "label"]),
  isRemote: Boolean(entry.remote),
  isOpen: Boolean(entry.open),
})

/** Somebody who is no longer invited loses the joining details. */
const takenOut = (entry: ItineraryEntry): ItineraryEntry => ({
  ...withoutJoinDetails(entry),
  sequence: entry.sequence + (entry.cancelled ? 0 : 1),
  cancelled: true,
  removed: true,
})

function joinedOrLeft(earlier: EarlierPart | null, fresh: readonly ItineraryEntry[] | null): Change[] | null {
  if (!fresh) return earlier?.listed ? [{ code: "person_removed" }] : []
  return earlier?.listed ? null : [{ code: "person_added" }]
}
