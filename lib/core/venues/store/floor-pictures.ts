import { createHash } from "node:crypto"
import { clock } from "@/lib/platform/clock"
import type { Tx } from "@/lib/platform/db"

/** How many pictures that no layout shows a room keeps for undo. */
export const SPARE_PICTURES = 5

/**
 * Stores a picture for a room and returns its id. The id is a hash of the bytes, so it stays true in copies of the room and of an
 * event, in which rows get new ids.
 */
export async function storePicture(tx: Tx, roomId: string, bytes: Uint8Array<ArrayBuffer>): Promise<string> {
  const id = createHash("sha256").update(bytes).digest("base64url")
  const addedAt = clock.now()
  await tx.floorPicture.upsert({
    where: { id_roomId: { id, roomId } },
    create: { id, roomId, bytes, addedAt },
    update: { addedAt },
    select: { id: true },
  })
  return id
}

/** Deletes the pictures of a room that no layout shows, except the newest few, which undo may bring back. */
export const sweepPictures = (tx: Tx, roomId: string): Promise<number> => tx.$executeRaw`
  WITH layouts AS (
    SELECT p.layout FROM "SeatingPlan" p JOIN "Hall" h ON h.id = p."hallId" WHERE h."roomId" = ${roomId}
    UNION ALL SELECT description FROM "NamedLayout" WHERE "roomId" = ${roomId}
    UNION ALL SELECT description FROM "Hall" WHERE "roomId" = ${roomId})
  DELETE FROM "FloorPicture" WHERE "roomId" = ${roomId} AND id IN (
    SELECT id FROM "FloorPicture" picture WHERE "roomId" = ${roomId}
      AND NOT EXISTS (SELECT FROM layouts WHERE layout #>> '{floorPlan,picture,id}' = picture.id)
    ORDER BY "addedAt" DESC, id OFFSET ${SPARE_PICTURES})`

/** An event file holds no pictures. Takes those that are not here out of the layouts of an imported event and of its new rooms. */
export async function dropMissingPictures(tx: Tx, eventId: string, newRoomIds: readonly string[]): Promise<void> {
  await tx.$executeRaw`
    UPDATE "SeatingPlan" p SET layout = p.layout #- '{floorPlan,picture}' FROM "Hall" h
    WHERE p."eventId" = ${eventId} AND h.id = p."hallId" AND p.layout #> '{floorPlan,picture}' IS NOT NULL
      AND NOT EXISTS (SELECT FROM "FloorPicture" WHERE "roomId" = h."roomId" AND id = p.layout #>> '{floorPlan,picture,id}')`
  await tx.$executeRaw`
    UPDATE "NamedLayout" SET description = description #- '{floorPlan,picture}' WHERE "roomId" = ANY(${[...newRoomIds]}::text[])`
}
