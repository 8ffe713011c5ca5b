import { db, type Tx } from "@/lib/platform/db"

type Dead = { id: string; name: string; inTime: boolean }

const deadRows = async (tx: Tx, participationIds: readonly string[], meetingId?: string): Promise<Dead[]> =>
  participationIds.length === 0
    ? []
    : tx.$queryRaw`
      SELECT place.id, person.name, event.kind = 'office' OR death.day <= coalesce(
        (SELECT to_char("startsAt" AT TIME ZONE event.zone, 'YYYY-MM-DD') FROM "Meeting" WHERE id = ${meetingId ?? null}),
        event."endsOn") AS "inTime"
      FROM "Death" death JOIN "Person" person ON person.id = death."personId"
      JOIN "Participation" place ON place."personId" = person.id JOIN "Event" event ON event.id = place."eventId"
      WHERE place.id = ANY(${[...participationIds]}) ORDER BY place."listNumber", place.id`

/** Those of these participations whose person has died. Every message asks this. */
export const deadAmong = async (participationIds: readonly string[], tx: Tx = db()): Promise<Set<string>> =>
  new Set((await deadRows(tx, participationIds)).map(({ id }) => id))

/**
 * The names of those who died by the day of this meeting, or else before their event was over, by participation id. Every print asks
 * this: the papers of what somebody lived to see stay as they were.
 */
export const deadBefore = async (
  participationIds: readonly string[],
  tx: Tx = db(),
  meetingId?: string,
): Promise<Map<string, string>> =>
  new Map(
    (await deadRows(tx, participationIds, meetingId)).filter(({ inTime }) => inTime).map(({ id, name }) => [id, name]),
  )
