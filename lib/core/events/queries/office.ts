import type { Prisma } from "@/lib/generated/prisma/client"
import { clock } from "@/lib/platform/clock"

/** Milliseconds for which a shift still counts after its end: it is held until the next is taken over. */
const AFTER_SHIFT = 2 * 86_400_000

/** A filter for those in the office's container who still have a part in its duty. Whoever has left keeps their past shifts, and reads nothing more. */
export const servingOffice = (): Prisma.ParticipationWhereInput => ({
  OR: [
    { dutyMember: { isNot: null } },
    { ownedPlans: { some: {} } },
    { backedPlans: { some: {} } },
    { shifts: { some: { endsAt: { gt: new Date(clock.now().getTime() - AFTER_SHIFT) } } } },
  ],
})
