import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { absentOf, type Presence } from "@/lib/core/presence/rules/at-meeting"
import { inOnlyOne } from "@/lib/kernel/in-only-one"
import { pick } from "@/lib/kernel/pick"
import { byId } from "@/lib/kernel/tables/rows"
import { publishedLayout } from "@/lib/session/itineraries/rules/chart-hall"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { keyOf, type PartKind } from "../schema"
import { type Chart, LISTS, type ListName, MEETING_FIELDS, MEETING_PARTS, type PlanPair } from "./compare"

type IsHeld = (kind: PartKind, id?: string) => boolean
type Holding = { readonly pair: PlanPair; readonly isHeld: IsHeld; readonly listed: ReadonlySet<string> }

/** The draft's rows, with those that are held as they were published: changed back, left out or put back. */
function restored<Row extends { readonly id: string }>(
  was: ReadonlyMap<string, Row>,
  is: ReadonlyMap<string, Row>,
  isHeld: (id: string) => boolean,
): Row[] {
  // One that is put back follows the row that it followed.
  const following = new Map<string | null, Row[]>()
  let last: string | null = null
  for (const row of was.values()) {
    if (is.has(row.id)) last = row.id
    else if (isHeld(row.id)) following.set(last, [...(following.get(last) ?? []), row])
  }
  return [
    ...(following.get(null) ?? []),
    ...[...is.values()].flatMap((row) => {
      const own = isHeld(row.id) ? was.get(row.id) : row
      return [...(own ? [own] : []), ...(following.get(row.id) ?? [])]
    }),
  ]
}

function restoreList({ pair, isHeld, listed }: Holding, meeting: SnapshotMeeting, list: ListName): readonly string[] {
  const was = pair.meetings.was.get(meeting.id)?.[list]
  const is = pair.meetings.is.get(meeting.id)?.[list]
  const isInBoth = pair.meetings.was.has(meeting.id) && pair.meetings.is.has(meeting.id)
  const heldIds = new Set(
    (isInBoth ? inOnlyOne(was, is) : []).filter((id) => {
      const cause = pair.causeOf(meeting.id, list, id)
      return isHeld(cause.kind, cause.id)
    }),
  )
  const ids = isInBoth
    ? [...(is ?? []).filter((id) => !heldIds.has(id)), ...(was ?? []).filter((id) => heldIds.has(id))]
    : (meeting[list] ?? [])
  const kept = ids.filter((id) => listed.has(id))
  return was && heldIds.size > 0 && inOnlyOne(was, kept).length === 0 ? was : kept
}

/** Answers are live, so they are read for the time that is published. Only a return that is held back waits for its seats. */
function awayAt(
  { pair, isHeld, listed }: Holding,
  meeting: SnapshotMeeting,
  presence: Presence,
): SnapshotMeeting["away"] {
  const { id: meetingId, startsAt, attend, chair, speak, serve } = meeting
  const occasion = { meetingId, startsAt: startsAt ? new Date(startsAt) : null }
  const live = absentOf([...attend, ...chair, ...speak, ...serve], presence, occasion).map(
    ({ participationId, standing, substituteId }) => ({
      participationId,
      standing: standing === "substituted" ? ("substituted" as const) : ("onLeave" as const),
      substituteId: substituteId && listed.has(substituteId) ? substituteId : null,
    }),
  )
  const returning = (pair.meetings.was.get(meetingId)?.away ?? []).filter(
    ({ participationId: id }) => isHeld("return", id) && live.every((away) => away.participationId !== id),
  )
  return live.length + returning.length > 0 ? [...live, ...returning] : undefined
}

function restoreMeeting(holding: Holding, meeting: SnapshotMeeting): SnapshotMeeting {
  const { pair, isHeld, listed } = holding
  const was = pair.meetings.was.get(meeting.id)
  let fields = meeting
  for (const kind of MEETING_PARTS)
    if (was && isHeld(kind, meeting.id))
      fields = { ...fields, ...Object.fromEntries(MEETING_FIELDS[kind].map((field) => [field, was[field]])) }
  if (was && isHeld("audience", meeting.id)) fields = { ...fields, live: was.live }
  const [attend = [], notOpenTo = [], chair = [], speak = [], serve = []] = LISTS.map((list) =>
    restoreList(holding, meeting, list),
  )
  const calls = fields.calls?.filter(({ participationId }) => listed.has(participationId))
  return {
    ...fields,
    attend,
    chair,
    speak,
    serve,
    notOpenTo: notOpenTo.length > 0 ? notOpenTo : undefined,
    calls: calls?.length ? calls : undefined,
  }
}

/** The rows with these ids, each from the draft unless it is held or only published. */
function needed<Row extends { readonly id: string }>(
  was: readonly Row[],
  is: readonly Row[],
  ids: readonly (string | null)[],
  isHeld: (id: string) => boolean,
): Row[] {
  const published = byId(was)
  const drafted = byId(is)
  return [...new Set([...drafted.keys(), ...published.keys()])]
    .filter((id) => ids.includes(id))
    .flatMap(
      (id) => (isHeld(id) ? (published.get(id) ?? drafted.get(id)) : (drafted.get(id) ?? published.get(id))) ?? [],
    )
}

/** The draft without the parts that are held back, as the next version publishes it. `lateCharts` stand for charts that are held back. */
export function withoutHeld(
  pair: PlanPair,
  heldKeys: ReadonlySet<string>,
  presence: Presence,
  lateCharts: readonly Chart[] = [],
): PlanSnapshot {
  const { was, is } = pair
  if (heldKeys.size === 0) return is
  const isHeld: IsHeld = (kind, id) => heldKeys.has(keyOf(kind, id))
  const listedPeople = restored(pair.people.was, pair.people.is, (id) => isHeld("person", id))
  const groupIds = [...is.groups.map(({ id }) => id), ...new Set(listedPeople.map(({ groupId }) => groupId))]
  const groups = needed(was.groups, is.groups, groupIds, () => isHeld("groups"))
  const groupOf = byId(groups)
  const people = listedPeople.map((person) => {
    const group = groupOf.get(person.groupId ?? "")
    return group
      ? { ...person, groupName: group.name, groupShortName: group.shortName, groupPosition: group.position }
      : person
  })
  const holding = { pair, isHeld, listed: new Set(people.map(({ id }) => id)) }
  const isInOne = (id: string): boolean => pair.meetings.was.has(id) !== pair.meetings.is.has(id)
  const meetings = restored(pair.meetings.was, pair.meetings.is, (id) => isInOne(id) && isHeld("place", id))
    .map((meeting) => restoreMeeting(holding, meeting))
    .map((meeting) => ({ ...meeting, away: awayAt(holding, meeting, presence) }))
  const keepsChart = (id: string): boolean => isHeld("seats", id) || !pair.meetings.is.has(id)
  const seating = meetings
    .flatMap(
      ({ id }): Chart | [] =>
        lateCharts.find(({ meetingId }) => meetingId === id) ??
        pair.charts[keepsChart(id) ? "was" : "is"].get(id) ??
        [],
    )
    .map((chart) => ({ ...chart, seats: chart.seats.filter((seat) => holding.listed.has(seat.participationId)) }))
    .sort((a, b) => a.meetingId.localeCompare(b.meetingId))
  // A session that has a layout of its own, published or drafted, does not hold the room's back from the others.
  const isHallHeld = (id: string): boolean =>
    seating.some(
      ({ hallId, meetingId, layout }) =>
        hallId === id && keepsChart(meetingId) && !layout && !pair.charts.is.get(meetingId)?.layout,
    )
  const halls = needed(
    was.halls,
    is.halls,
    seating.map(({ hallId }) => hallId),
    isHallHeld,
  )
  return {
    ...pick(is, ["format"]),
    event: isHeld("event") ? was.event : is.event,
    groups,
    people,
    rooms: needed(was.rooms, is.rooms, meetings.flatMap(roomIdsOf), (id) => isHeld("room", id)),
    halls,
    meetings,
    seating: seating.map((chart) =>
      keepsChart(chart.meetingId) ? { ...chart, ...publishedLayout(chart, { halls }, was) } : chart,
    ),
  }
}
