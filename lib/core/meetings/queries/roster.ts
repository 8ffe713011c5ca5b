import { participantsOf } from "@/lib/core/people/queries/participants"
import type { Participant } from "@/lib/core/people/schema"
import { db, type Tx } from "@/lib/platform/db"

export type MeetingRoster = {
  groups: { name: string; shortName: string; kind?: string }[]
  participants: Participant[]
}

/** The people and groups that the words of a scope can name. Callers check permissions. */
export async function rosterOf(eventId: string, tx: Tx = db()): Promise<MeetingRoster> {
  const [groups, participants] = await Promise.all([
    tx.group.findMany({
      where: { eventId },
      select: { name: true, shortName: true, kind: true },
      orderBy: [{ kind: "asc" }, { position: "asc" }],
    }),
    participantsOf(eventId, tx),
  ])
  return { groups, participants }
}
