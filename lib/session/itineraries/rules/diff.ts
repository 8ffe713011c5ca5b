import { roomInVenue } from "@/lib/core/venues/rules/room-title"
import { hasSameJoinDetails, joinNews } from "@/lib/kernel/joining/details"
import { oncePer } from "@/lib/kernel/recent"
import type { Change, ItineraryEntry, PlanSnapshot, SeatLabel } from "../schema"
import { revisionsOf } from "./revisions"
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
 * room, joining details, seat, role, stage partners, dress and note. A cancelled meeting has no other changes. Lines kept only for calendars (`removed`)
 * are ignored. `countAll`: how many lines the person has, if `after` is only a part of them.
 */
export function diffItineraries(
  before: readonly ItineraryEntry[],
  after: readonly ItineraryEntry[],
  countAll = (): number => live(after).length,
): Change[] {
  const old = new Map(live(before).map((entry) => [entry.meetingId, entry]))
  const now = live(after)
  const present = new Set(now.map((entry) => entry.meetingId))
  const changes = now.flatMap((entry) =>
    changesTo(entry)(old.get(entry.meetingId) ?? NO_ENTRY)
      .filter((change) => !entry.away || (endsLeave(change) && countAll() === 1))
      .map((change) => ({ at: entry.startsAt, change })),
  )
  for (const entry of old.values()) {
    if (present.has(entry.meetingId) || entry.cancelled) continue
    const { meetingId, title, startsAt } = entry
    changes.push({ at: startsAt, change: { code: "meeting_removed", meetingId, title, startsAt } })
  }
  return changes.sort((a, b) => (a.at < b.at ? -1 : a.at > b.at ? 1 : 0)).map(({ change }) => change)
}

const NO_ENTRY = {} as ItineraryEntry

/** Thousands share a line, and so its changes. */
const changesTo = oncePer((after: ItineraryEntry) =>
  oncePer((before: ItineraryEntry) => between(before === NO_ENTRY ? undefined : before, after)),
)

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
  changes.push(...stageChanges(before, after))
  if (!after.remote) changes.push(...seatChange(before.seat, after.seat, about))
  if (before.dress !== after.dress)
    changes.push({ code: "dress_changed", ...about, dress: after.dress, before: before.dress })
  if (before.note !== after.note)
    changes.push({ code: "note_changed", ...about, note: after.note, before: before.note })
  return changes
}

const isOnStage = ({ role }: ItineraryEntry): boolean => role === "CHAIR" || role === "SPEAK"

function stageChanges(before: ItineraryEntry, after: ItineraryEntry): Change[] {
  if (!isOnStage(before) || !isOnStage(after)) return []
  return (["CHAIR", "SPEAK"] as const).flatMap((role): Change[] => {
    const [were = [], are = []] = [before, after].map(({ stage }) => stage?.filter((partner) => partner.role === role))
    const onlyIn = (own: typeof were, other: typeof were): string[] =>
      own.filter(({ id }) => !other.some((partner) => partner.id === id)).map(({ name }) => name)
    const joined = onlyIn(are, were)
    const left = onlyIn(were, are)
    const { meetingId, title } = after
    return joined.length + left.length > 0 ? [{ code: "stage_changed", meetingId, title, role, joined, left }] : []
  })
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

const ADDED: Change = { code: "person_added" }

/** The differences between two plans by person. People without a difference are left out. `only`: just these people. */
export function diffSnapshots(
  before: PlanSnapshot | null,
  after: PlanSnapshot,
  only?: ReadonlySet<string>,
): Map<string, Change[]> {
  if (!before) return new Map(after.people.filter(({ id }) => only?.has(id) ?? true).map(({ id }) => [id, [ADDED]]))
  const changed = new Map<string, Change[]>()
  for (const [id, { was, is, countAll }] of revisionsOf(before, after, only)) {
    const changes: Change[] = !was ? [ADDED] : is ? diffItineraries(was, is, countAll) : [{ code: "person_removed" }]
    if (changes.length > 0) changed.set(id, changes)
  }
  // To somebody who has just been added everything is new, so nothing more is a change.
  for (const [id, speeches] of speechChanges(before, after))
    if ((only?.has(id) ?? true) && changed.get(id)?.[0] !== ADDED)
      changed.set(id, [...(changed.get(id) ?? []), ...speeches])
  return changed
}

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
