import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { officeLocale } from "@/lib/kernel/office-profile"
import type { Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { seatTotal } from "../rules/hall-check"
import { diningLayout, usualHall } from "../rules/usual-hall"
import type { RoomDto } from "../schema"

/** Gives a room without a hall the seats of its usual layout. It only spells out what the room says, so whoever uses the room may. */
export async function drawUsualHall(
  tx: Tx,
  actor: Actor,
  room: RoomDto,
  { isForMeals = false, atTopTable = 0 } = {},
): Promise<void> {
  const usual = isForMeals ? diningLayout(room.layouts) : room.layouts[0]
  if (room.hallId !== null || !usual) return
  const description = usualHall(room.name, wordsFor(officeLocale(), "venues")("hall.firstFloor"), usual, atTopTable)
  const data = { roomId: room.id, name: room.name, description }
  if ((await tx.hall.createMany({ data, skipDuplicates: true })).count === 0) return
  await writeAudit(tx, actor, {
    action: "hall.create",
    subject: { kind: "hall", id: room.id, title: `${room.venueName} ${room.name}` },
    after: { seats: seatTotal(description), description },
  })
}
