import { db } from "@/lib/platform/db"

/** Who last turned off the second person's check, and when. Null if it was never on. Callers check permissions. */
export const findCheckTurnedOff = (eventId: string): Promise<{ actorName: string; at: Date } | null> =>
  db().auditEntry.findFirst({
    where: {
      eventId,
      action: "event.settings",
      before: { path: ["secondCheck"], equals: true },
      after: { path: ["secondCheck"], equals: false },
    },
    orderBy: { id: "desc" },
    select: { actorName: true, at: true },
  })
