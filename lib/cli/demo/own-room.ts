import { db } from "@/lib/platform/db"

export const OFFICE_NAME = "云溪县人大常委会办公室"

export const roomId = async (name: string): Promise<string> =>
  (await db().room.findFirstOrThrow({ where: { name } })).id

/**
 * The office's own room, too small for the session. It needs the organiser's approval and is freed when nobody comes.
 */
export async function ownRoom(keeperId: string): Promise<string> {
  const venue = { name: "县人大机关", address: "县城人民路6号" }
  const layouts = [{ layout: "回形", capacity: 12 }]
  const hours = { opensAt: 480, closesAt: 1110, openDays: "WORKDAYS" }
  const rules = { needsApproval: true, keeperId, freeAfterMinutes: 15 }
  const { id: venueId } = await db().venue.create({ data: { ...venue, position: 9 } })
  const room = { venueId, name: "机关小会议室", floor: "3", layouts, equipment: ["投影"], ...hours, ...rules }
  return (await db().room.create({ data: room })).id
}
