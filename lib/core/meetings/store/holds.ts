import { roomTaken } from "@/lib/core/holds/rules/room-taken"
import { AS_PUBLISHED, type HoldRefusal } from "@/lib/core/holds/schema"
import { lockRooms } from "@/lib/core/holds/store/transaction"
import { fromMinutes, overlaps, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { holdKey, mayShareHold, type RoomHold, type RoomMargins, roomHolds } from "../rules/holds"
import { resolveNumbers } from "../rules/resolve"
import { indexRoster } from "../rules/roster-index"
import { keepDistance } from "./keep-distance"
import type { OpenedMeetings } from "./open"
import { dropPublishedHolds, writePublishedHolds } from "./published-holds"

type Row = {
  id: string
  eventId: string | null
  subjectId: string
  from: number
  to: number
  causeId: string
  title: string
  exclusive: boolean
  confidential: boolean
}

const ROOM = { subjectKind: "ROOM" } as const
const columns = {
  id: true,
  eventId: true,
  subjectId: true,
  from: true,
  to: true,
  causeId: true,
  title: true,
  exclusive: true,
  confidential: true,
} as const
const rowOf = (row: Omit<Row, "from" | "to"> & { from: Date; to: Date }): Row => ({
  ...row,
  from: toMinutes(row.from),
  to: toMinutes(row.to),
})

/**
 * The people of a meeting matter only when it shares the room of an ancestor, so most changes never load the roster.
 */
async function peopleLookup(
  { meetings, roster }: OpenedMeetings,
  rooms: readonly RoomMargins[],
): Promise<(id: string) => Int32Array> {
  const byId = new Map(meetings.map((meeting) => [meeting.id, meeting]))
  const shared = mayShareHold(
    meetings,
    rooms.map(({ id }) => id),
  )
  const people = indexRoster(shared ? (await roster()).participants : [])
  return (id) => resolveNumbers(byId.get(id)?.scopes ?? [], people)
}

const sameHold = (row: Row, hold: RoomHold): boolean => row.from === hold.from && row.to === hold.to

/** In these rooms: stored holds that no meeting needs, those with a new title, and the holds that are missing. `holds`: all that are needed. */
async function outdatedHolds(
  tx: Tx,
  opened: OpenedMeetings,
  rooms: readonly RoomMargins[],
): Promise<{ gone: Row[]; renamed: Row[]; fresh: RoomHold[]; holds: RoomHold[] }> {
  const roomIds = new Set(rooms.map(({ id }) => id))
  const titles = titlesOf(opened)
  const holds = roomHolds(opened.meetings, rooms, await peopleLookup(opened, rooms))
  const missing = new Map(
    holds.filter(({ roomId }) => roomIds.has(roomId)).map((hold) => [holdKey(hold.meetingId, hold.roomId), hold]),
  )
  const stored = await tx.occupancy.findMany({
    where: {
      ...ROOM,
      subjectId: { in: [...roomIds] },
      eventId: opened.event.id,
      cause: "MEETING",
      role: { not: AS_PUBLISHED },
    },
    select: columns,
  })
  const gone: Row[] = []
  const renamed: Row[] = []
  for (const row of stored.map(rowOf)) {
    const key = holdKey(row.causeId, row.subjectId)
    const hold = missing.get(key)
    if (!hold || !sameHold(row, hold)) {
      gone.push(row)
      continue
    }
    missing.delete(key)
    const title = titles.get(row.causeId) ?? row.title
    if (title !== row.title) renamed.push({ ...row, title })
  }
  return { gone, renamed, fresh: [...missing.values()], holds }
}

const titlesOf = ({ meetings }: OpenedMeetings): Map<string, string> =>
  new Map(meetings.map(({ id, title }) => [id, title]))

/**
 * Updates the room holds of an event to match its meetings, and the deadlines of their tasks. Call it at the end of every
 * transaction that changed a time, a room, a scope or the tree. If the room of a meeting in `strict` is not free, the whole change is refused
 * (`room_taken`: by whom, from, until, including set-up and clear-away). Other holds that are not free stay as
 * contested (exclusive = false) until a later transaction frees the room. What was published stays held until its change is.
 */
export async function rewriteHolds(
  tx: Tx,
  opened: OpenedMeetings,
  strict: ReadonlySet<string>,
): Promise<Outcome<null, HoldRefusal>> {
  const { event } = opened
  await keepDistance(tx, opened)
  const titles = titlesOf(opened)
  const seen = await outdatedHolds(tx, opened, await opened.rooms())
  const touched = new Set([
    ...[...seen.gone, ...seen.renamed].map((row) => row.subjectId),
    ...seen.fresh.map((hold) => hold.roomId),
  ])
  if (touched.size === 0) return accept(null)
  await lockRooms(tx, touched)
  // Set-up and clear-away times may have changed while waiting for the rooms.
  const locked = await tx.room.findMany({
    where: { id: { in: [...touched] } },
    select: { id: true, setUpMinutes: true, clearAwayMinutes: true },
  })
  const { gone, renamed, fresh, holds } = await outdatedHolds(tx, opened, locked)
  for (const { id, title } of renamed) await tx.occupancy.update({ where: { id }, data: { title } })
  if (gone.length > 0) await tx.occupancy.deleteMany({ where: { id: { in: gone.map((row) => row.id) } } })
  const published = await dropPublishedHolds(tx, event.id, [...touched])
  const standing = (
    await tx.occupancy.findMany({
      where: { ...ROOM, subjectId: { in: [...touched] }, exclusive: true },
      select: columns,
      orderBy: { id: "asc" },
    })
  ).map(rowOf)
  const asked = (hold: RoomHold): boolean => hold.members.some((id) => strict.has(id))
  const created: Row[] = []
  for (const hold of [...fresh.filter(asked), ...fresh.filter((hold) => !asked(hold))]) {
    const other = standing.find((row) => row.subjectId === hold.roomId && overlaps(row, hold))
    if (other && asked(hold)) {
      return refuse(roomTaken(other, hold.held.from, (await opened.roomName(hold.roomId)) ?? "", event.zone))
    }
    const { from, to, meetingId: causeId, roomId: subjectId } = hold
    const row: Row = {
      id: "",
      eventId: event.id,
      subjectId,
      from,
      to,
      causeId,
      title: titles.get(causeId) ?? "",
      exclusive: !other,
      confidential: false,
    }
    created.push(row)
    if (row.exclusive) standing.push(row)
  }
  if (created.length > 0)
    await tx.occupancy.createMany({
      data: created.map(({ id: _, from, to, ...row }) => ({
        ...row,
        ...ROOM,
        cause: "MEETING",
        from: fromMinutes(from),
        to: fromMinutes(to),
      })),
    })
  const formerly = gone.map(({ causeId, title }) => [causeId, title] as const)
  await writePublishedHolds(tx, event.id, { rooms: locked, holds }, new Map([...published, ...formerly, ...titles]))
  return accept(null)
}
