import { Prisma } from "@/lib/generated/prisma/client"
import type { ReadablePart } from "@/lib/session/itineraries/queries/arrangements"
import { readShifts } from "../queries"
import { shiftArrangements } from "../rules/arrangements"

export const schedulePart: ReadablePart = {
  noun: "duty",
  stamp: (now) => Prisma.sql`SELECT xmin::text FROM "DutyShift" WHERE "holderId" = place.id AND "endsAt" > ${now}`,
  async read({ tx, event, now, only }) {
    const where = { eventId: event.id, holderId: only && { in: [...only] }, endsAt: { gt: now } }
    return shiftArrangements(await readShifts(event, where, tx), now)
  },
}
