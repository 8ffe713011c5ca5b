import { db, type Tx } from "@/lib/platform/db"

/** Places that these persons no longer have on a list, but in a version of its plan. It reads every version, so it is slow. */
export const formerPlaces = async (personIds: readonly string[], tx: Tx = db()) =>
  personIds.length === 0
    ? []
    : tx.$queryRaw<{ personId: string; id: string; eventId: string }[]>`
        SELECT DISTINCT entry->>'personId' AS "personId", entry->>'id' AS id, "eventId"
        FROM "PlanVersion", jsonb_array_elements(snapshot->'people') entry
        WHERE entry->>'personId' = ANY(${[...personIds]})
          AND NOT EXISTS (SELECT 1 FROM "Participation" place WHERE place.id = entry->>'id')`

/** The events in which these persons may have had a unit's place. The place itself may be somebody else's by now. */
export const loadHandOverEvents = (personIds: readonly string[], tx: Tx): Promise<{ eventId: string }[]> =>
  tx.$queryRaw`
    SELECT DISTINCT "eventId" FROM "PlanVersion", jsonb_array_elements(snapshot->'people') entry
    WHERE "eventId" = ANY(ARRAY(SELECT DISTINCT "eventId" FROM "Participation" WHERE "forUnit" <> ''))
      AND entry->>'personId' = ANY(${[...personIds]})`
