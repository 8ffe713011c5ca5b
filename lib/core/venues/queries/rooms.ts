import { type KeptColumns, keptColumns } from "@/lib/core/imports/schema/kept"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { readOncePerPage } from "@/lib/platform/read-once"
import { mayReadVenues } from "../policy"
import { roomOfRow, travelOfRows } from "../rules/stored"
import type { RoomDto, TravelMinutes, VenueDto } from "../schema"

const withVenue = { venue: true, hall: { select: { id: true } } } satisfies Prisma.RoomInclude

const readRooms = readOncePerPage(async (tx) => {
  const [found] = await tx.$queryRaw<{ rows: string }[]>`
    ${PREPARED} SELECT coalesce(json_agg(room ORDER BY venue.position, venue.name, r.position, r.name), '[]')::text AS rows
    FROM "Room" r JOIN "Venue" venue ON venue.id = r."venueId",
      LATERAL (SELECT r.*, venue, (SELECT json_build_object('id', id) FROM "Hall" WHERE "roomId" = r.id) AS hall) room`
  const rows: Parameters<typeof roomOfRow>[0][] = JSON.parse(found?.rows ?? "[]")
  return rows.map(roomOfRow)
})

/** All rooms in the office's order, read as one JSON value, because most pages and changes need them. Callers check permissions. */
export const plainRooms = async (tx: Tx = db()): Promise<RoomDto[]> => [...(await readRooms(tx))]

/** Travel minutes, for rules inside a transaction. No permission check. */
export async function plainTravel(tx: Tx = db()): Promise<TravelMinutes> {
  return travelOfRows(await tx.travelTime.findMany())
}

/** Venues with their rooms in the office's order; empty for delegates. */
export async function venuesFor(actor: Actor): Promise<VenueDto[]> {
  if (!mayReadVenues(actor)) return []
  const [venues, rooms] = await Promise.all([
    db().venue.findMany({ orderBy: [{ position: "asc" }, { name: "asc" }] }),
    plainRooms(),
  ])
  return venues.map(({ id, name, address }) => ({
    id,
    name,
    address,
    rooms: rooms.filter((room) => room.venueId === id),
  }))
}

/** All rooms; empty for delegates. */
export const roomsFor = async (actor: Actor): Promise<RoomDto[]> => (mayReadVenues(actor) ? plainRooms() : [])

/** One room; null when it does not exist or the actor may not see it. */
export async function roomFor(actor: Actor, roomId: string): Promise<RoomDto | null> {
  if (!mayReadVenues(actor)) return null
  const row = await db().room.findUnique({ where: { id: roomId }, include: withVenue })
  return row && roomOfRow(row)
}

/** Travel minutes between venues by `${from}>${to}`; empty for delegates. */
export const travelMinutes = async (actor: Actor): Promise<TravelMinutes> => (mayReadVenues(actor) ? plainTravel() : {})

/** The kept columns of imported rooms, by the id of the room; empty for delegates. */
export async function keptOfRooms(actor: Actor, tx: Tx = db()): Promise<Map<string, KeptColumns>> {
  if (!mayReadVenues(actor)) return new Map()
  const rooms = await tx.room.findMany({ where: { keptColumns: { not: [] } }, select: { id: true, keptColumns: true } })
  return new Map(rooms.map((room) => [room.id, keptColumns.parse(room.keptColumns)]))
}
