import { eventFor } from "@/lib/core/events/queries/access"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { db } from "@/lib/platform/db"
import { findConflict, hasHolder, isLive, mayGiveBack, openPlaces } from "../rules/conflicts"
import type { RotaShift } from "../schema"
import { loadRota, loadRotaFacts } from "./rota"

type Holder = { readonly eventId: string; readonly participationId: string }
/** `others`: the names of the other holders. */
export type OwnShift = RotaShift & {
  readonly others: string[]
  readonly isConfirmed: boolean
  readonly mayGiveBack: boolean
}
/** `open`: the shifts that they may take. Null where they may take none. */
export type OwnRota = { readonly shifts: readonly OwnShift[]; readonly open: readonly OwnShift[] | null }

/** Somebody's shifts that are not over, once the rota has been sent. Callers check permissions. */
export async function loadOwnRota({ eventId, participationId }: Holder, now: Date): Promise<OwnRota> {
  const { shifts, isSent, allowsSignUp, nameOf } = await loadRota({ id: eventId })
  if (!isSent) return { shifts: [], open: null }
  const minute = toMinutes(now)
  const live = shifts.filter((shift) => isLive(shift, minute))
  const asOwn = (shift: RotaShift): OwnShift => ({
    ...shift,
    others: shift.holders.filter(({ id }) => id !== participationId).map(({ id }) => nameOf(id)),
    isConfirmed: shift.holders.some(({ id, confirmed }) => id === participationId && confirmed),
    mayGiveBack: allowsSignUp && mayGiveBack(shift, minute),
  })
  const own = live.filter((shift) => hasHolder(shift, participationId)).map(asOwn)
  const isHelper = allowsSignUp && (await db().shiftHelper.count({ where: { participationId } })) > 0
  const access = isHelper ? await eventFor(THE_PROGRAM, eventId) : null
  if (!access) return { shifts: own, open: null }
  const facts = { ...(await loadRotaFacts(access.event, db(), now)), shifts }
  const open = live.filter(
    (shift) =>
      openPlaces(shift) > 0 && !hasHolder(shift, participationId) && !findConflict(facts, participationId, shift),
  )
  return { shifts: own, open: open.map(asOwn) }
}
