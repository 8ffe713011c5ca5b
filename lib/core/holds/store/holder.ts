import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { exclusionDetail } from "@/lib/platform/db-errors"
import { roomTaken } from "../rules/room-taken"
import type { HoldRefusal } from "../schema"

/** The existing key in the database's error: …=(ROOM, <id>, ["2027-01-12 01:00:00+00","2027-01-12 02:00:00+00")). */
const STANDING = /=\(ROOM, ([^,()]+), \["([^"]+)","([^"]+)"\)\)\.?$/

type Hold = { room: string; title: string; confidential: boolean; from: Date; to: Date }

/**
 * The hold that made the exclusion constraint refuse a write, found by the key in the error. Null when the error
 * contains no key, or when that hold no longer exists.
 */
export async function holderNamedBy(error: unknown): Promise<Extract<HoldRefusal, { code: "room_taken" }> | null> {
  const [, roomId, from, to] = STANDING.exec(exclusionDetail(error) ?? "") ?? []
  if (!roomId || !from || !to) return null
  const [hold] = await db().$queryRaw<Hold[]>`
    SELECT v.name || '·' || r.name AS room, o.title, o.confidential, o."from", o."to"
    FROM "Occupancy" o JOIN "Room" r ON r.id = o."subjectId" JOIN "Venue" v ON v.id = r."venueId"
    WHERE o.exclusive AND o."subjectKind" = 'ROOM' AND o."subjectId" = ${roomId}
      AND tstzrange(o."from", o."to", '[)') && tstzrange(${from}::timestamptz, ${to}::timestamptz, '[)')
    ORDER BY o."from" LIMIT 1`
  if (!hold) return null
  const { zone } = await officeSettingsOf()
  return roomTaken({ ...hold, from: toMinutes(hold.from), to: toMinutes(hold.to) }, null, hold.room, zone)
}
