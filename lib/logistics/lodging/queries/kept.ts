import { keptColumns } from "@/lib/core/imports/schema/kept"
import { db, type Tx } from "@/lib/platform/db"
import type { KeptOfLodging } from "../schema"

/** They are read apart from the beds, so that no link and no check gets them. Callers check permissions. */
export async function keptOfLodging(eventId: string, tx: Tx = db()): Promise<KeptOfLodging> {
  const some = { keptColumns: { not: [] } }
  const rooms = await tx.hotelRoom.findMany({ where: { ...some, hotel: { eventId } } })
  const needs = await tx.bedNeed.findMany({ where: { ...some, participation: { eventId } } })
  return {
    rooms: new Map(rooms.map((room) => [room.id, keptColumns.parse(room.keptColumns)])),
    needs: new Map(needs.map((need) => [need.participationId, keptColumns.parse(need.keptColumns)])),
  }
}
