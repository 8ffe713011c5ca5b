import type { Actor } from "@/lib/kernel/actor"
import { db, type Tx } from "@/lib/platform/db"
import { mayReadVenues } from "../policy"

/** The bytes of a floor picture, as WebP; null when there is none or the actor is a delegate. */
export async function loadFloorPicture(actor: Actor, id: string): Promise<Uint8Array<ArrayBuffer> | null> {
  if (!mayReadVenues(actor)) return null
  const row = await db().floorPicture.findFirst({ where: { id }, select: { bytes: true } })
  return row && new Uint8Array(row.bytes)
}

export const isPictureOfHall = async (tx: Tx, id: string, hallId: string): Promise<boolean> =>
  (await tx.floorPicture.count({ where: { id, room: { hall: { id: hallId } } } })) > 0
