import { type Actor, isLinkHolder } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"

/**
 * What depends on a room. `meetings`: the number of all meetings. `titles`: up to ten titles from events the actor may
 * see. `otherHolds`: bookings (including past ones, kept as records), recurring bookings, closures.
 */
export type RoomUsage = { meetings: number; titles: string[]; otherHolds: number; plans: number; hasHall: boolean }

/** The events the actor may see. Administrators and the program see all. */
function visible(actor: Actor) {
  if (isLinkHolder(actor)) return { id: { in: [] } }
  return actor.kind === "user" && actor.role !== "ADMINISTRATOR"
    ? { event: { members: { some: { userId: actor.id } } } }
    : {}
}

/** What depends on a room, inside a transaction. Callers check permissions. */
export async function plainUsage(tx: Tx, actor: Actor, roomId: string): Promise<RoomUsage> {
  const inRoom = { OR: [{ roomId }, { otherRoomIds: { has: roomId } }] }
  const [meetings, named, bookings, series, blocks, plans, halls] = await Promise.all([
    tx.meeting.count({ where: inRoom }),
    tx.meeting.findMany({
      where: { ...inRoom, ...visible(actor) },
      orderBy: { startsAt: "asc" },
      take: 10,
      select: { title: true },
    }),
    tx.booking.count({ where: { roomId } }),
    // A series whose occurrences have all moved to other rooms still refers to this one.
    tx.bookingSeries.count({ where: { roomId, bookings: { none: { roomId } } } }),
    tx.occupancy.count({
      where: { subjectKind: "ROOM", subjectId: roomId, cause: { notIn: ["MEETING", "BOOKING"] } },
    }),
    tx.seatingPlan.count({ where: { hall: { roomId } } }),
    tx.hall.count({ where: { roomId } }),
  ])
  const otherHolds = bookings + series + blocks
  return { meetings, titles: named.map((meeting) => meeting.title), otherHolds, plans, hasHall: halls > 0 }
}
