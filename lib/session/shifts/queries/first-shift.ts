import { db } from "@/lib/platform/db"
import { POST_ROLE } from "../schema"

/** When the rota's first shift begins; null when it has none that takes place. Callers check permissions. */
export async function loadRotaStart(eventId: string): Promise<Date | null> {
  const where = { eventId, role: POST_ROLE, cancelled: false }
  return (await db().dutyShift.aggregate({ where, _min: { startsAt: true } }))._min.startsAt
}
