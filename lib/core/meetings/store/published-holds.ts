import { z } from "zod"
import type { RoomTime } from "@/lib/core/holds/rules/waiting"
import { AS_PUBLISHED } from "@/lib/core/holds/schema"
import { lockRooms, settlingRooms } from "@/lib/core/holds/store/transaction"
import { fromMinutes, type Interval, overlaps, toMinutes, uncovered } from "@/lib/kernel/interval"
import { Recent } from "@/lib/kernel/recent"
import type { Tx } from "@/lib/platform/db"
import type { RoomMargins } from "../rules/holds"

const placeRows = z.array(
  z.object({ id: z.string(), roomId: z.string(), startsAt: z.coerce.date(), endsAt: z.coerce.date() }),
)
type PublishedPlace = z.output<typeof placeRows>[number]

/** By version. Where and when a published meeting is held never changes. */
const known = new Recent<PublishedPlace[]>(32)

/** The rooms and times of the newest published version, earliest first. */
async function publishedPlaces(tx: Tx, eventId: string): Promise<PublishedPlace[]> {
  const version = await tx.planVersion.findFirst({
    where: { eventId, status: "PUBLISHED" },
    orderBy: { number: "desc" },
    select: { id: true },
  })
  if (!version) return []
  const read = () => tx.$queryRaw`
    SELECT line.id, room.id AS "roomId", line."startsAt", line."endsAt" FROM "PlanVersion",
      jsonb_to_recordset(snapshot->'meetings') AS line (id text, "roomId" text, "otherRoomIds" text[], "startsAt" text, "endsAt" text, cancelled boolean),
      unnest(array_prepend(line."roomId", line."otherRoomIds")) AS room (id)
    WHERE "PlanVersion".id = ${version.id} AND line.cancelled IS NOT TRUE AND line."roomId" IS NOT NULL AND line."startsAt" < line."endsAt"
    ORDER BY line."startsAt", line."endsAt" DESC, line.id`
  return known.get(version.id) ?? known.set(version.id, placeRows.parse(await read()))
}

/** Some rooms, and what an event holds in them. */
type OwnHolds = { rooms: readonly RoomMargins[]; holds: readonly RoomTime[] }

async function loadOwnHolds(tx: Tx, eventId: string, roomIds: readonly string[]): Promise<OwnHolds> {
  const [rooms, stored] = await Promise.all([
    tx.room.findMany({
      where: { id: { in: [...roomIds] } },
      select: { id: true, setUpMinutes: true, clearAwayMinutes: true },
    }),
    tx.occupancy.findMany({
      where: { eventId, cause: "MEETING", subjectKind: "ROOM", subjectId: { in: [...roomIds] } },
      select: { subjectId: true, from: true, to: true },
    }),
  ])
  return {
    rooms,
    holds: stored.map(({ subjectId, from, to }) => ({ roomId: subjectId, from: toMinutes(from), to: toMinutes(to) })),
  }
}

/** The published times in these rooms that the event's holds do not cover, with set-up and clear-away. */
const uncoveredPlaces = (all: readonly PublishedPlace[], { rooms, holds }: OwnHolds) =>
  rooms.flatMap(({ id: subjectId, setUpMinutes, clearAwayMinutes }) => {
    const covered: Interval[] = holds.filter(({ roomId }) => roomId === subjectId)
    return all
      .filter(({ roomId }) => roomId === subjectId)
      .flatMap(({ id: causeId, startsAt, endsAt }) => {
        const whole = { from: toMinutes(startsAt) - setUpMinutes, to: toMinutes(endsAt) + clearAwayMinutes }
        const parts = uncovered(whole, covered)
        covered.push(whole)
        return parts.map((part) => ({ ...part, subjectId, causeId }))
      })
  })

/** Gives up what is held in these locked rooms only because it was published. Returns its titles by meeting. */
export async function dropPublishedHolds(
  tx: Tx,
  eventId: string,
  roomIds: readonly string[],
): Promise<Map<string, string>> {
  const rows = await tx.$queryRaw<{ causeId: string; title: string }[]>`
    DELETE FROM "Occupancy" WHERE "eventId" = ${eventId} AND cause = 'MEETING' AND role = ${AS_PUBLISHED}
      AND "subjectId" = ANY(${[...roomIds]}) RETURNING "causeId", title`
  return new Map(rows.map(({ causeId, title }) => [causeId, title]))
}

/**
 * Holds these locked rooms for what was published and is not in the draft any more: people still come there until the change is
 * published. Where somebody else has the room, the hold is contested. `titles`: by meeting.
 */
export async function writePublishedHolds(
  tx: Tx,
  eventId: string,
  own: OwnHolds,
  titles: ReadonlyMap<string, string>,
): Promise<void> {
  const parts = uncoveredPlaces(await publishedPlaces(tx, eventId), own)
  if (parts.length === 0) return
  const from = fromMinutes(Math.min(...parts.map((part) => part.from)))
  const to = fromMinutes(Math.max(...parts.map((part) => part.to)))
  const standing = await tx.occupancy.findMany({
    where: {
      subjectKind: "ROOM",
      subjectId: { in: own.rooms.map(({ id }) => id) },
      exclusive: true,
      from: { lt: to },
      to: { gt: from },
    },
    select: { subjectId: true, from: true, to: true },
  })
  await tx.occupancy.createMany({
    data: parts.map((part) => ({
      ...part,
      eventId,
      cause: "MEETING",
      subjectKind: "ROOM",
      role: AS_PUBLISHED,
      title: titles.get(part.causeId) ?? "",
      from: fromMinutes(part.from),
      to: fromMinutes(part.to),
      exclusive: !standing.some(
        (row) =>
          row.subjectId === part.subjectId && overlaps(part, { from: toMinutes(row.from), to: toMinutes(row.to) }),
      ),
    })),
  })
}

/**
 * After a version was published, in its transaction: frees the rooms that were held for the version before, and holds those
 * that the draft has left since this one was proposed.
 */
export async function followPublished(tx: Tx, eventId: string): Promise<void> {
  const places = await publishedPlaces(tx, eventId)
  const [kept, own] = await Promise.all([
    tx.occupancy.findMany({ where: { eventId, cause: "MEETING", role: AS_PUBLISHED }, select: { subjectId: true } }),
    loadOwnHolds(tx, eventId, [...new Set(places.map(({ roomId }) => roomId))]),
  ])
  const roomIds = [...new Set([...kept, ...uncoveredPlaces(places, own)].map(({ subjectId }) => subjectId))]
  if (roomIds.length === 0) return
  await settlingRooms(tx, async () => {
    await lockRooms(tx, roomIds)
    const dropped = await dropPublishedHolds(tx, eventId, roomIds)
    const meetings = await tx.meeting.findMany({ where: { eventId }, select: { id: true, title: true } })
    const titles = new Map([...dropped, ...meetings.map(({ id, title }) => [id, title] as const)])
    await writePublishedHolds(tx, eventId, await loadOwnHolds(tx, eventId, roomIds), titles)
  })
}
