import { writeAudit } from "@/lib/core/audit/store"
import { AS_PUBLISHED } from "@/lib/core/holds/schema"
import { writeClosure } from "@/lib/core/holds/store/closure"
import { lockRooms } from "@/lib/core/holds/store/transaction"
import { timeWords } from "@/lib/core/meetings/rules/summary"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { canEditVenues } from "@/lib/core/venues/queries/access"
import { roomTitle } from "@/lib/core/venues/rules/room-title"
import type { Actor } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import type { Loss } from "../rules/from-plan/candidates"

const words = { id: true, venueId: true, name: true, venue: { select: { name: true } } } as const
const titleOf = (room: { name: string; venue: { name: string } } | null): string =>
  room ? roomTitle({ name: room.name, venueName: room.venue.name }) : ""

/**
 * Closes a lost room after its meetings have left it, in their transaction. Returns the id of the closure, which
 * `reopenRoom` takes; null when somebody still has the room then. Refuses `not_allowed` and `no_such_room`.
 */
export async function closeLostRoom(
  tx: Tx,
  actor: Actor,
  { roomId, from, to, title }: Loss,
): Promise<Outcome<string | null, { code: "not_allowed" } | { code: "no_such_room" }>> {
  if (!(await canEditVenues(actor, tx))) return refuse({ code: "not_allowed" })
  await lockRooms(tx, [roomId])
  const room = await tx.room.findUnique({ where: { id: roomId }, select: words })
  if (!room) return refuse({ code: "no_such_room" })
  const during = { from: { lt: fromMinutes(to) }, to: { gt: fromMinutes(from) } }
  const standing = { subjectKind: "ROOM", subjectId: roomId, exclusive: true, ...during }
  if ((await tx.occupancy.count({ where: { ...standing, role: { not: AS_PUBLISHED } } })) > 0) return accept(null)
  // The meetings have left it in the draft. What is held for their published times gives way.
  await tx.occupancy.updateMany({ where: standing, data: { exclusive: false } })
  const id = await writeClosure(tx, actor, { roomId, venueId: room.venueId, from, to, title })
  const { zone } = await officeSettingsOf(tx)
  await writeAudit(tx, actor, {
    action: "block.create",
    subject: { kind: "block", id, title },
    after: { room: titleOf(room), time: timeWords(from, to, zone), displaced: 0 },
  })
  return accept(id)
}

/** Takes back a closure that came with an arrangement. Nothing happens when somebody has removed it already. */
export async function reopenRoom(tx: Tx, actor: Actor, closureId: string): Promise<void> {
  const closure = await tx.occupancy.findFirst({ where: { id: closureId, cause: "CLOSURE" } })
  if (!closure) return
  await lockRooms(tx, [closure.subjectId])
  const { count } = await tx.occupancy.deleteMany({ where: { id: closureId } })
  if (count === 0) return
  const room = await tx.room.findUnique({ where: { id: closure.subjectId }, select: words })
  const { zone } = await officeSettingsOf(tx)
  await writeAudit(tx, actor, {
    action: "block.delete",
    subject: { kind: "block", id: closureId, title: closure.title },
    before: { room: titleOf(room), time: timeWords(toMinutes(closure.from), toMinutes(closure.to), zone) },
  })
}
