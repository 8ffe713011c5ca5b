import type { RoomDto } from "@/lib/core/venues/schema"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { mayDecide } from "../policy"
import type { ApprovalState } from "../schema"

/**
 * For each meeting of an event: who requested its room, who decided, and whether the actor may decide. Whether an
 * approval is still valid is checked by confirmationLack, because it covers only one room and time. Callers check
 * permissions.
 */
export async function approvalsOf(
  actor: Actor,
  eventId: string,
  rooms: readonly RoomDto[],
): Promise<{ said: Record<string, ApprovalState>; decidesIn: string[] }> {
  const rows = await db().roomConfirmation.findMany({ where: { meeting: { eventId } } })
  const states = rows.map(({ meetingId, askedByName, decidedByName, decidedAt, note }): [string, ApprovalState] => [
    meetingId,
    { askedByName, decidedByName, decidedAt: decidedAt?.getTime() ?? null, note },
  ])
  const decidesIn = rooms
    .filter((room) => room.needsApproval && mayDecide(actor, room.keeperId ?? null))
    .map((room) => room.id)
  return { said: Object.fromEntries(states), decidesIn }
}
