import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Tx } from "@/lib/platform/db"

type Place = { readonly shiftId: string; readonly participationId: string }

/** Somebody with neither an account nor a link cannot confirm a shift, so telling them by hand does. Callers check permissions. */
export async function confirmToldShifts(tx: Tx, places: readonly Place[], now: Date): Promise<void> {
  if (places.length === 0 || (await loadLinkAddress(tx)) !== null) return
  await tx.shiftHolder.updateMany({
    where: { OR: [...places], confirmedAt: null, participation: { person: { users: { none: {} } } } },
    data: { confirmedAt: now },
  })
}
