import { completeSettings } from "@/lib/core/office/queries/settings"
import type { OfficeSettings } from "@/lib/core/office/schema"
import { Prisma } from "@/lib/generated/prisma/client"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import type { RoomFacts } from "../rules/facts"

/** The facts about rooms `r` that fulfil the condition. */
const factsWhere = (condition: Prisma.Sql): Prisma.Sql => Prisma.sql`
  SELECT r.id, r."venueId", v.name || '·' || r.name AS title, r."opensAt", r."closesAt", r."openDays", r."setUpMinutes",
         r."clearAwayMinutes", r.bookable, r."needsApproval", r."keeperId", r."freeAfterMinutes", r.revision
  FROM "Room" r JOIN "Venue" v ON v.id = r."venueId" WHERE ${condition}`

const byId = (rooms: readonly RoomFacts[]): Map<string, RoomFacts> => new Map(rooms.map((room) => [room.id, room]))

/**
 * The given rooms by id, in one statement. In a transaction, call this after locking them, so that set-up and
 * clear-away times cannot change.
 */
export async function roomFacts(roomIds: readonly string[], tx: Tx = db()): Promise<Map<string, RoomFacts>> {
  const ids = [...new Set(roomIds)]
  return byId(await tx.$queryRaw<RoomFacts[]>(factsWhere(Prisma.sql`r.id = ANY(${ids})`)))
}

export type OfficeColumns = { office: unknown; rooms: readonly RoomFacts[] }

/** Columns for a SELECT that also reads what a booking is judged by: the office's settings, and rooms `r`. */
export const officeColumns = (condition: Prisma.Sql): Prisma.Sql => Prisma.sql`
  (SELECT settings FROM "OfficeSettings" WHERE id = 'office') AS office,
  (SELECT coalesce(jsonb_agg(facts), '[]') FROM (${factsWhere(condition)}) facts) AS rooms`

export const readOffice = ({
  office,
  rooms,
}: OfficeColumns): { settings: OfficeSettings; rooms: Map<string, RoomFacts> } => ({
  settings: completeSettings(office),
  rooms: byId(rooms),
})

/** The office's settings and a room, in one statement. */
export async function officeAndRoom(roomId: string, tx: Tx) {
  const [row] = await tx.$queryRaw<OfficeColumns[]>`${PREPARED} SELECT ${officeColumns(Prisma.sql`r.id = ${roomId}`)}`
  return readOffice(row ?? { office: null, rooms: [] })
}
