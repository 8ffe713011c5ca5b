import { addMinutes, subMinutes } from "date-fns"
import type { DelegateActor } from "@/lib/kernel/actor"
import type { Tx } from "@/lib/platform/db"
import { DESK_MARGIN_MINUTES } from "../schema"

/** Whether the holder of a link is on a shift that opens the front desk now. */
export async function isOnDeskShift(tx: Tx, { eventId, participationId }: DelegateActor, now: Date): Promise<boolean> {
  const shift = {
    eventId,
    opensDesk: true,
    cancelled: false,
    startsAt: { lte: addMinutes(now, DESK_MARGIN_MINUTES) },
    endsAt: { gt: subMinutes(now, DESK_MARGIN_MINUTES) },
    event: { rota: { sentAt: { not: null } } },
  }
  return (await tx.shiftHolder.count({ where: { participationId, shift } })) > 0
}

/** The participation ids of those who have a shift but are not on the list of people. Callers check permissions. */
export async function loadUnlistedHolderIds(tx: Tx, eventId: string): Promise<string[]> {
  const where = { eventId, tasksOnly: true, listedUntil: null, shiftPlaces: { some: { shift: { cancelled: false } } } }
  return (await tx.participation.findMany({ where, select: { id: true } })).map(({ id }) => id)
}
