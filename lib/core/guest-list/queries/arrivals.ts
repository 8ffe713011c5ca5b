import type { EventHead } from "@/lib/core/events/schema"
import type { Tx } from "@/lib/platform/db"
import type { Arrival } from "../schema"

/** Who came on each day of the event, by the front desk or by the door of a session. Callers check permissions. */
export const loadArrivals = (tx: Tx, { id, zone, startsOn, endsOn }: EventHead): Promise<Arrival[]> => tx.$queryRaw`
  SELECT id, day, min(at) AS at, bool_or("isAtDesk") AS "isAtDesk" FROM (
    SELECT place.id, desk.day, desk.at, true AS "isAtDesk"
    FROM "DeskCheckIn" desk JOIN "Participation" place ON place.id = desk."participationId" WHERE place."eventId" = ${id}
    UNION ALL
    SELECT entry."participationId", to_char(entry.at AT TIME ZONE ${zone}, 'YYYY-MM-DD'), entry.at, false
    FROM "Register" register JOIN "RegisterEntry" entry ON entry."meetingId" = register."meetingId"
    WHERE register."eventId" = ${id} AND entry.kind = 'IN' AND NOT EXISTS (
      SELECT FROM "RegisterEntry" later WHERE later."meetingId" = entry."meetingId" AND later.voids = entry.nonce)) came
  WHERE day BETWEEN ${startsOn} AND ${endsOn} GROUP BY id, day ORDER BY day, id`
