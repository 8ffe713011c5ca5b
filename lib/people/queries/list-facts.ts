import { missingGlyphs } from "@/lib/names/rules/glyphs"
import { PREPARED, type Tx } from "@/lib/platform/db"
import { printFontCoverage } from "@/lib/platform/fonts"
import type { ListFacts } from "../checks"
import type { Participant } from "../schema"

/** Characters that every print font has, so that the fonts are opened only for a list that has others. */
const COMMON = /[\u4e00-\u9fa5·\x20-\x7e]/gu

/** Callers check permissions. */
export async function listFactsOf(eventId: string, participants: readonly Participant[], tx: Tx): Promise<ListFacts> {
  const [row] = await tx.$queryRaw<Omit<ListFacts, "unprintable">[]>`
    ${PREPARED} WITH listed AS (SELECT place.id, person.* FROM "Participation" place,
      LATERAL (SELECT name, phone, email FROM "Person" WHERE id = place."personId" LIMIT 1) person WHERE place."eventId" = ${eventId})
    SELECT to_json(ARRAY(SELECT id FROM listed WHERE phone = '' AND email = '')) AS unreachable,
      to_json(ARRAY(SELECT json_agg(id) FROM listed WHERE phone <> '' GROUP BY name, phone HAVING count(*) > 1 ORDER BY name)) AS doubles,
      (SELECT coalesce(json_object_agg(id, mark), '{}') FROM listed JOIN "PrintedBadge" ON "participationId" = id) AS badges`
  const rare = participants
    .map(({ name }) => name)
    .join("")
    .replace(COMMON, "")
  return {
    unreachable: [],
    doubles: [],
    badges: {},
    ...row,
    unprintable: rare === "" ? [] : missingGlyphs(rare, printFontCoverage("serif")),
  }
}
