import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { groupedBy } from "@/lib/kernel/grouped"
import { inOnlyOne } from "@/lib/kernel/in-only-one"
import { canJoinOnline } from "@/lib/kernel/joining/details"
import { dayOf } from "@/lib/kernel/zoned"
import type { PlanSnapshot, SnapshotMeeting } from "@/lib/session/itineraries/schema"
import { keyOf, PART_KINDS, type Part, type PendingChange } from "../schema"
import { LISTS, type PlanPair } from "./compare"
import { holdingBack } from "./needs"

/** The keys of parts that have to be published together. Keys of parts that do not differ are ignored. */
export type Tie = readonly string[]

/** More additions, removals or edits of people than this are listed as one change each. */
const LISTED_SINGLY = 8

const peopleAt = ({ attend, chair, speak }: SnapshotMeeting): string[] => [...attend, ...chair, ...speak]

const overlap = (a?: SnapshotMeeting, b?: SnapshotMeeting): boolean =>
  Boolean(a?.startsAt && a.endsAt && b?.startsAt && b.endsAt && a.startsAt < b.endsAt && b.startsAt < a.endsAt) &&
  !a?.cancelled &&
  !b?.cancelled

/** Whether two meetings want the same room or the same people at the same time. */
function clash(a?: SnapshotMeeting, b?: SnapshotMeeting): boolean {
  if (!a || !b || !overlap(a, b)) return false
  if (roomIdsOf(a).some((id) => roomIdsOf(b).includes(id))) return true
  const people = new Set(peopleAt(a))
  return peopleAt(b).some((id) => people.has(id))
}

const takesPlaceOf = ({ meetings: { was, is } }: PlanPair, id: string, other: string): boolean =>
  id !== other && clash(is.get(id), was.get(other)) && !clash(was.get(id), was.get(other))

/** What late changes add to the comparison. `needs`: a part's key, and the key of one without which it cannot be published. */
export type Late = {
  readonly ties: readonly Tie[]
  readonly needs: readonly (readonly [string, string])[]
  /** Their people, who go out with them and not with a chart or a list of attendees. */
  readonly personIds: ReadonlySet<string>
}
const NOTHING_LATE: Late = { ties: [], needs: [], personIds: new Set() }

/** A meeting that takes the place of another needs that one to move. The other can move alone. */
function withNeeds(pair: PlanPair, changes: readonly Omit<PendingChange, "needs">[], late: Late): PendingChange[] {
  const changeOf = (wanted: string): string | undefined =>
    changes.find(({ parts }) => parts.some(({ kind, id }) => keyOf(kind, id) === wanted))?.key
  const lateNeeds = late.needs.map(([own, other]) => ({ of: changeOf(own), key: changeOf(other) ?? "" }))
  const moves = changes.flatMap(({ key, parts }) =>
    parts.flatMap(({ kind, id }) => (kind === "place" ? { key, id } : [])),
  )
  return changes.map((change) => {
    const own = moves.filter(({ key }) => key === change.key)
    const needed = own.flatMap(({ id }) =>
      moves.filter((other) => other.key !== change.key && takesPlaceOf(pair, id, other.id)),
    )
    const others = lateNeeds.filter(({ of, key }) => of === change.key && key !== of)
    return { ...change, needs: [...new Set([...needed, ...others].map(({ key }) => key))] }
  })
}

function isOutside({ event }: PlanSnapshot, meeting?: SnapshotMeeting): boolean {
  const day = meeting?.startsAt && !meeting.cancelled ? dayOf(new Date(meeting.startsAt), event.zone) : null
  return day !== null && (day < event.startsOn || day > event.endsOn)
}

const removedFrom = ({ people }: PlanPair, meeting?: SnapshotMeeting): string[] =>
  meeting ? peopleAt(meeting).filter((id) => !people.is.has(id)) : []

/** Whether the draft's chart belongs to a room that is not published. One that was left behind in the old hall does not. */
export const movesChart = ({ meetings, charts }: PlanPair, id: string): boolean =>
  meetings.was.get(id)?.roomId !== meetings.is.get(id)?.roomId &&
  charts.was.get(id)?.hallId !== charts.is.get(id)?.hallId

/** A meeting goes with its parent, with the event's days, with those that move alike, and with one with which it swaps places. */
function tiesOfPlaces(pair: PlanPair, ids: readonly string[]): Tie[] {
  const { was, is } = pair.meetings
  const place = (id?: string | null): string => keyOf("place", id ?? "")
  const retimed = ids.filter((id) => was.has(id) && is.has(id) && was.get(id)?.startsAt !== is.get(id)?.startsAt)
  const alike = groupedBy(retimed, (id) => `${was.get(id)?.startsAt} ${is.get(id)?.startsAt}`)
  return [
    ...Array.from(alike.values(), (own) => own.map(place)),
    ...ids.flatMap((id): Tie[] => [
      [place(id), place(was.get(id)?.parentId), place(is.get(id)?.parentId)],
      is.has(id) ? [] : [place(id), ...removedFrom(pair, was.get(id)).map((who) => keyOf("person", who))],
      movesChart(pair, id) ? [place(id), keyOf("seats", id)] : [],
      isOutside(pair.was, is.get(id)) || isOutside(pair.is, was.get(id)) ? [place(id), keyOf("event")] : [],
      ...ids
        .filter((other) => takesPlaceOf(pair, id, other) && takesPlaceOf(pair, other, id))
        .map((other) => [place(id), place(other)]),
    ]),
  ]
}

/** A chart goes with whatever brings people to its meeting or takes them away, and with the charts that share its hall. */
function tiesOfSeats(pair: PlanPair, meetingIds: readonly string[], { personIds }: Late): Tie[] {
  const moves = meetingIds.flatMap((meetingId) => {
    const chart = pair.charts.is.get(meetingId)
    const seatOf = new Map(chart?.seats.map(({ participationId, seatId }) => [participationId, seatId]))
    const hallId = chart?.hallId ?? ""
    const marks = pair
      .reseatedAt(meetingId)
      .flatMap((id) => (seatOf.has(id) ? `${hallId} ${id} ${seatOf.get(id)}` : []))
    return [...marks, ...(!chart?.layout && pair.isHallRedrawn(meetingId) ? [hallId] : [])].map((mark) => ({
      meetingId,
      mark,
    }))
  })
  const shared = Array.from(groupedBy(moves, ({ mark }) => mark).values(), (own) =>
    own.map(({ meetingId }) => keyOf("seats", meetingId)),
  )
  const own = meetingIds.map((meetingId): Tie => {
    const was = pair.meetings.was.get(meetingId)
    const is = pair.meetings.is.get(meetingId)
    const causes = LISTS.flatMap((list) =>
      inOnlyOne(was?.[list], is?.[list])
        .filter((id) => !personIds.has(id))
        .map((id) => pair.causeOf(meetingId, list, id)),
    )
    const changed = pair
      .reseatedAt(meetingId)
      .filter((id) => !personIds.has(id))
      .filter((id) => pair.changesScope(id) || pair.people.was.get(id)?.rank !== pair.people.is.get(id)?.rank)
    const switched = pair.reseatedAt(meetingId).filter((id) => pair.changesAttendance(meetingId, id))
    const isRelinked = switched.length > 0 && (canJoinOnline(was) !== canJoinOnline(is) || was?.roomId !== is?.roomId)
    return [
      keyOf("seats", meetingId),
      ...(isRelinked ? [keyOf("place", meetingId)] : []),
      ...switched
        .filter((id) => pair.people.was.get(id)?.attendsOnline !== pair.people.is.get(id)?.attendsOnline)
        .map((id) => keyOf("person", id)),
      ...causes.map(({ kind, id }) => keyOf(kind, id)),
      ...changed.map((id) => keyOf("person", id)),
    ]
  })
  return [...shared, ...own]
}

/** Ranks shift together, a substitute comes with the absence, and a changed scope goes with the people whom it takes in. */
function tiesOfPeople(pair: PlanPair, ids: readonly string[], { personIds }: Late): Tie[] {
  const { was, is } = pair.people
  const reranked = ids.filter((id) => was.has(id) && is.has(id) && was.get(id)?.rank !== is.get(id)?.rank)
  const ofMeetings = pair.is.meetings.flatMap((meeting): Tie[] => {
    const old = pair.meetings.was.get(meeting.id)
    const substitutes = [...(old?.away ?? []), ...(meeting.away ?? [])].flatMap(({ participationId, substituteId }) =>
      substituteId
        ? [[keyOf("person", substituteId), keyOf("absence", participationId), keyOf("return", participationId)]]
        : [],
    )
    if (!old) return substitutes
    const scopes = LISTS.flatMap((list) => {
      const own = keyOf(list === "attend" || list === "notOpenTo" ? "audience" : "roles", meeting.id)
      return inOnlyOne(old[list], meeting[list])
        .filter((id) => pair.changesScope(id) && !personIds.has(id))
        .map((id) => [own, keyOf("person", id)])
    })
    return [...substitutes, ...scopes]
  })
  return [reranked.map((id) => keyOf("person", id)), ...ofMeetings]
}

function joined(groups: readonly (readonly Part[])[], ties: readonly Tie[]): Part[][] {
  const groupOf = new Map<string, Part[]>()
  for (const parts of groups.map((group) => [...group]))
    for (const { kind, id } of parts) groupOf.set(keyOf(kind, id), parts)
  for (const tie of ties) {
    const [first, ...others] = [
      ...new Set(tie.flatMap((key) => (groupOf.has(key) ? [groupOf.get(key) as Part[]] : []))),
    ].sort((a, b) => b.length - a.length)
    for (const part of others.flat()) {
      first?.push(part)
      groupOf.set(keyOf(part.kind, part.id), first as Part[])
    }
  }
  return [...new Set(groupOf.values())]
}

export function personVerb({ people }: PlanPair, id: string): "added" | "removed" | "changed" {
  const [was, is] = [people.was, people.is].map((listed) => listed.has(id) && listed.get(id)?.entryKind !== "former")
  return was === is ? (people.was.has(id) ? "changed" : "added") : is ? "added" : "removed"
}

const byKind = (a: Part, b: Part): number => PART_KINDS.indexOf(a.kind) - PART_KINDS.indexOf(b.kind)

/** Gathers the parts into changes, each of which can be published without the others, except for those that it needs. */
export function groupParts(pair: PlanPair, parts: readonly Part[], late: Late = NOTHING_LATE): PendingChange[] {
  const idsOf = (wanted: Part["kind"]): string[] => parts.filter(({ kind }) => kind === wanted).map(({ id }) => id)
  const tied = joined(
    parts.map((part) => [part]),
    [
      ...late.ties,
      ...tiesOfPlaces(pair, idsOf("place")),
      ...tiesOfSeats(pair, idsOf("seats"), late),
      ...tiesOfPeople(pair, idsOf("person"), late),
    ],
  )
  const singles = tied.flatMap(([part, ...more]) => (part?.kind === "person" && more.length === 0 ? part.id : []))
  const crowds = [...groupedBy(singles, (id) => personVerb(pair, id)).values()].filter(
    (ids) => ids.length > LISTED_SINGLY,
  )
  const position = new Map(parts.map((part, at) => [part, at]))
  const inOrder = (a: Part, b: Part): number => byKind(a, b) || (position.get(a) ?? 0) - (position.get(b) ?? 0)
  const changes = joined(
    tied,
    crowds.map((ids) => ids.map((id) => keyOf("person", id))),
  )
    .map((own) => own.sort(inOrder) as [Part, ...Part[]])
    .sort(([a], [b]) => inOrder(a, b))
    .map((own) => ({ key: keyOf(own[0].kind, own[0].id), parts: own }))
  return withNeeds(pair, changes, late)
}

/** The keys of all parts of the changes that contain one of these keys, or need such a change. */
export function heldParts(changes: readonly PendingChange[], keys: readonly string[]): Set<string> {
  const wanted = new Set(keys)
  const keysOf = ({ parts }: PendingChange): string[] => parts.map(({ kind, id }) => keyOf(kind, id))
  const named = changes.filter((change) => keysOf(change).some((key) => wanted.has(key))).map(({ key }) => key)
  const heldKeys = new Set(holdingBack(changes, named))
  return new Set(changes.filter(({ key }) => heldKeys.has(key)).flatMap(keysOf))
}
