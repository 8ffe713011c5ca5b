import { roomInVenue } from "@/lib/core/venues/rules/room-title"
import { hasSameJoinDetails, joinNews } from "@/lib/kernel/joining/details"
import type { Change, ItineraryEntry, PlanSnapshot, SeatLabel } from "../schema"
import { itinerariesOf, touchedPeople } from "./itineraries"
import { speechChanges } from "./speeches"

/** The place as text: venue and room, without repeating the venue. */
export const placeOf = (entry: Pick<ItineraryEntry, "venue" | "room">): string => roomInVenue(entry.venue, entry.room)

const live = (entries: readonly ItineraryEntry[]): ItineraryEntry[] => entries.filter((entry) => !entry.removed)

/** People on leave hear nothing of a meeting they miss, unless it is their only one and the time that they asked leave for is gone. */
const endsLeave = (change: Change): boolean =>
  change.code === "meeting_cancelled" ||
  (change.code === "time_changed" && (change.startsAt >= change.beforeEndsAt || change.endsAt <= change.beforeStartsAt))

/**
 * The changes for one person, by time: meetings that were added, removed, cancelled, moved or renamed, and changes of
 * room, joining details, seat, role, dress and note. A cancelled meeting has no other changes. Lines kept only for calendars (`removed`)
 * are ignored.
 */
export function diffItineraries(before: readonly ItineraryEntry[], after: readonly ItineraryEntry[]): Change[] {
  const old = new Map(live(before).map((entry) => [entry.meetingId, entry]))
  const now = live(after)
  const present = new Set(now.map((entry) => entry.meetingId))
  const changes = now.flatMap((entry) =>
    between(old.get(entry.meetingId), entry)
      .filter((change) => !entry.away || (now.length === 1 && endsLeave(change)))
      .map((change) => ({ at: entry.startsAt, change })),
  )
  for (const entry of old.values()) {
    if (present.has(entry.meetingId) || entry.cancelled) continue
    const { meetingId, title, startsAt } = entry
    changes.push({ at: startsAt, change: { code: "meeting_removed", meetingId, title, startsAt } })
  }
  return changes.sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0)).map(({ change }) => change)
}

function between(before: ItineraryEntry | undefined, after: ItineraryEntry): Change[] {
  const { meetingId, title, startsAt, endsAt } = after
  const about = { meetingId, title }
  if (after.cancelled) return before && !before.cancelled ? [{ code: "meeting_cancelled", ...about, startsAt }] : []
  // A session that turns from a choice into an appointment, or back, is announced anew.
  if (!before || before.cancelled || (before.role === after.role && before.open !== after.open))
    return [
      {
        code: "meeting_added",
        ...about,
        startsAt,
        endsAt,
        room: placeOf(after),
        ...(after.open && { open: true }),
        ...(after.remote && { remote: true }),
      },
    ]
  const changes: Change[] = []
  if (before.title !== title) changes.push({ code: "meeting_renamed", ...about, before: before.title })
  if (before.startsAt !== startsAt || before.endsAt !== endsAt) {
    const { startsAt: beforeStartsAt, endsAt: beforeEndsAt } = before
    changes.push({ code: "time_changed", ...about, startsAt, endsAt, beforeStartsAt, beforeEndsAt })
  }
  const isRenamed = before.roomId !== undefined && before.roomId === after.roomId
  if (before.remote !== after.remote || (placeOf(before) !== placeOf(after) && !isRenamed)) {
    const online = { ...(after.remote && { remote: true }), ...(before.remote && { wasRemote: true }) }
    changes.push({ code: "room_changed", ...about, room: placeOf(after), before: placeOf(before), ...online })
  }
  if (!hasSameJoinDetails(before, after))
    changes.push({ code: "link_changed", ...about, news: joinNews(before, after) })
  if (before.role !== after.role)
    changes.push({ code: "role_changed", ...about, role: after.role, before: before.role })
  if (!after.remote) changes.push(...seatChange(before.seat, after.seat, about))
  if (before.dress !== after.dress)
    changes.push({ code: "dress_changed", ...about, dress: after.dress, before: before.dress })
  if (before.note !== after.note)
    changes.push({ code: "note_changed", ...about, note: after.note, before: before.note })
  return changes
}

function seatChange(
  before: SeatLabel | null,
  after: SeatLabel | null,
  about: { meetingId: string; title: string },
): Change[] {
  if (before && !after) return [{ code: "seat_withdrawn", ...about, before: labelOnly(before) }]
  if (!before && after) return [{ code: "seat_given", ...about, seat: labelOnly(after) }]
  if (!before || !after || sameSeat(before, after)) return []
  return [{ code: "seat_changed", ...about, seat: labelOnly(after), before: labelOnly(before) }]
}

const labelOnly = ({ seatId, section, row, label, at }: SeatLabel): SeatLabel => ({
  seatId,
  section,
  row,
  label,
  ...(at ? { at } : {}),
})

/** Compares the printed labels: renumbering a hall does not move a person whose label is the same. */
const sameSeat = (a: SeatLabel, b: SeatLabel): boolean =>
  a.section === b.section && a.row === b.row && a.label === b.label

/** The differences between two plans by person. People without a difference are left out. */
export function diffSnapshots(
  before: PlanSnapshot,
  after: PlanSnapshot,
  touched: ReadonlySet<string> = touchedPeople(before, after),
): Map<string, Change[]> {
  const old = itinerariesOf(before, touched)
  const now = itinerariesOf(after, touched)
  const changed = new Map<string, Change[]>()
  for (const [personId, entries] of now) {
    const previous = old.get(personId)
    const changes: Change[] = previous ? diffItineraries(previous, entries) : [{ code: "person_added" }]
    if (changes.length > 0) changed.set(personId, changes)
  }
  for (const personId of old.keys()) if (!now.has(personId)) changed.set(personId, [{ code: "person_removed" }])
  for (const [personId, speeches] of speechChanges(before, after))
    changed.set(personId, withSpeeches(changed.get(personId) ?? [], speeches))
  return changed
}

/** To somebody who has just been added everything is new, so nothing more is a change. */
export const withSpeeches = (changes: readonly Change[], speeches: readonly Change[]): Change[] =>
  changes[0]?.code === "person_added" ? [...changes] : [...changes, ...speeches]

/** Leaves out the changes and remarks about meetings that are over, by their old time too. */
export function withoutPastChanges(
  changes: readonly Change[],
  entries: readonly ItineraryEntry[],
  now: Date,
): Change[] {
  const pastIds = entries.filter(({ endsAt }) => new Date(endsAt) <= now).map(({ meetingId }) => meetingId)
  return changes.filter((change) => {
    if (change.code === "late_change") return !pastIds.some((id) => change.about?.includes(id))
    if (change.code === "time_changed" && new Date(change.beforeEndsAt) > now) return true
    return !("meetingId" in change && pastIds.includes(change.meetingId))
  })
}
