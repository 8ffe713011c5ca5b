import { isSubset, type RoomHold, roomHolds } from "@/lib/core/meetings/rules/holds"
import { roomIdsOf } from "@/lib/core/meetings/rules/rooms"
import { groupedBy } from "@/lib/kernel/grouped"
import { oncePer } from "@/lib/kernel/recent"
import type { Prepared } from "../prepare"
import type { FinderInput } from "./input"

/**
 * A hold of a room. `heldFrom`–`heldTo` excludes set-up and clear-away. `rides`: the requesting meeting may share the
 * hold.
 */
export type Holder = { title: string; heldFrom: number; heldTo: number; rides: boolean; meetingId: string | null }

/** The busy times of one room by start, with set-up and clear-away. `latest[i]` = the latest end of the first i + 1. */
export type RoomTimes = {
  from: Int32Array
  to: Int32Array
  latest: Int32Array
  holders: readonly Holder[] /** The meeting whose hold does not count. */
  without?: string
}

type Row = Holder & { from: number; to: number }

const NOTHING: RoomTimes = {
  from: new Int32Array(0),
  to: new Int32Array(0),
  latest: new Int32Array(0),
  holders: [],
}

function timesOf(rows: Row[]): RoomTimes {
  rows.sort((a, b) => a.from - b.from || a.to - b.to)
  let end = Number.MIN_SAFE_INTEGER
  return {
    from: Int32Array.from(rows, (row) => row.from),
    to: Int32Array.from(rows, (row) => row.to),
    latest: Int32Array.from(rows, (row) => {
      end = Math.max(end, row.to)
      return end
    }),
    holders: rows,
  }
}

/** The busy times of the rooms that have any, from these holds and those outside the plan. */
function timesByRoom(
  holds: readonly RoomHold[],
  { plan, meetings }: Prepared,
  rides: (members: readonly string[]) => boolean,
): Map<string, RoomTimes> {
  const rows = new Map<string, Row[]>()
  const put = (roomId: string, row: Row): void => {
    const known = rows.get(roomId)
    if (known) known.push(row)
    else rows.set(roomId, [row])
  }
  for (const hold of holds)
    put(hold.roomId, {
      from: hold.from,
      to: hold.to,
      heldFrom: hold.held.from,
      heldTo: hold.held.to,
      title: meetings.get(hold.meetingId)?.title ?? "",
      meetingId: hold.meetingId,
      rides: rides(hold.members),
    })
  for (const { subjectKind, subjectId, from, to, heldFrom, heldTo, title } of plan.outside)
    if (subjectKind === "ROOM") put(subjectId, { from, to, heldFrom, heldTo, title, rides: false, meetingId: null })
  return new Map(Array.from(rows, ([roomId, list]) => [roomId, timesOf(list)]))
}

const timesOfPlan = oncePer((prepared: Prepared) => timesByRoom(prepared.holds, prepared, () => false))
const rootOf = (id: string, { tree }: Prepared): string => tree.ancestorsOf(id).at(-1) ?? id
/** Each meeting without a parent with all below it. Only they can share a hold. */
const familiesOf = oncePer((prepared: Prepared) => groupedBy(prepared.plan.meetings, ({ id }) => rootOf(id, prepared)))

/** The busy times of every room of the plan, without the requesting meeting itself. Only those of its family are worked out anew. */
export function roomTimes(input: FinderInput, prepared: Prepared): (roomId: string) => RoomTimes {
  const { plan, tree, peopleOf } = prepared
  const own = input.meetingId
  const usual = timesOfPlan(prepared)
  if (own === null) return (roomId) => usual.get(roomId) ?? NOTHING
  const family = familiesOf(prepared).get(rootOf(own, prepared)) ?? []
  if (family.length < 2) return (roomId) => ({ ...(usual.get(roomId) ?? NOTHING), without: own })
  const people = peopleOf(own)
  const above = tree.ancestorsOf(own)
  const covers = (outer: Int32Array, inner: Int32Array): boolean => outer.length === 0 || isSubset(inner, outer)
  /** A meeting shares the hold of the meeting around it, and of those inside it. */
  const rides = (members: readonly string[]): boolean =>
    members.some((id) => above.includes(id) && covers(peopleOf(id), people)) ||
    members.every((id) => tree.ancestorsOf(id).includes(own) && covers(people, peopleOf(id)))
  const ids = new Set(family.map(({ id }) => id))
  const rooms = new Set(family.flatMap(roomIdsOf))
  const others = prepared.holds.filter(({ roomId, meetingId }) => rooms.has(roomId) && !ids.has(meetingId))
  const kin = roomHolds(
    family.filter(({ id }) => id !== own),
    plan.rooms,
    peopleOf,
  )
  const times = timesByRoom([...others, ...kin], prepared, rides)
  return (roomId) => (rooms.has(roomId) ? times : usual).get(roomId) ?? NOTHING
}

/** The index of the hold that overlaps [from, to) with set-up and clear-away; −1 = none. */
export function holderAt(times: RoomTimes, from: number, to: number, before: number, after: number): number {
  const start = from - before
  const end = to + after
  // The first hold that ends after the start, or follows one that does.
  let low = 0
  let high = times.latest.length
  while (low < high) {
    const middle = (low + high) >> 1
    if ((times.latest[middle] as number) > start) high = middle
    else low = middle + 1
  }
  for (let i = low; i < times.from.length && (times.from[i] as number) < end; i += 1) {
    if ((times.to[i] as number) <= start) continue
    const holder = times.holders[i] as Holder
    if (holder.meetingId === times.without) continue
    if (holder.rides && from <= holder.heldTo && to >= holder.heldFrom) continue
    return i
  }
  return -1
}
