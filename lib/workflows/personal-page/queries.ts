import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import type { LinkCard, LinkVisit } from "@/lib/core/contracts/link-cards"
import type { OpenedLink } from "@/lib/core/directory/queries/standing-links"
import { answersInUse, areasOff } from "@/lib/core/office/queries/areas"
import { isNounOff } from "@/lib/core/office/schema/areas"
import { Prisma } from "@/lib/generated/prisma/client"
import { clock } from "@/lib/platform/clock"
import { db, PREPARED } from "@/lib/platform/db"
import { readTogether } from "@/lib/platform/read-together"
import { OWN_STATE } from "@/lib/session/itineraries/queries/own-state"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PublishedNow } from "@/lib/session/itineraries/schema/published-now"
import { LINK_CARDS } from "@/lib/workflows/nouns/answers/link-cards"
import { PERSON_LINES } from "@/lib/workflows/nouns/answers/person-lines"
import type { NounLine } from "./rules"

/** SQL: a JSON list with the rows of each noun. */
const rowsOf = (now: Date): Prisma.Sql =>
  Prisma.sql`to_json(ARRAY[${Prisma.join(
    Object.values(PERSON_LINES).map(({ rows }) =>
      rows ? Prisma.sql`(SELECT coalesce(json_agg(own), '[]') FROM (${rows(now)}) own)` : Prisma.sql`'[]'::json`,
    ),
  )}])`

// The hashes are a subquery so that the planner cannot count them. Seeing only one, it would plan the statement anew each time.
const stateOfLink = readTogether<string, { state: string }>(
  async (tx, hashes) => tx.$queryRaw`
  ${PREPARED} SELECT ask.nth::int, one.state FROM unnest((SELECT ${hashes}::text[])) WITH ORDINALITY AS ask(hash, nth), LATERAL (
    SELECT md5(${OWN_STATE} || ${rowsOf(clock.now())}::text || ARRAY(SELECT xmin FROM "OfficeSettings")::text) AS state
    FROM "PersonalLink" link JOIN "Participation" place ON place.id = link."participationId" JOIN "Event" e ON e.id = place."eventId"
    WHERE link."tokenHash" = ask.hash AND link."revokedAt" IS NULL AND e."archivedAt" IS NULL LIMIT 1) one`,
)

/** Changes whenever anything does that stands on the page of a personal link. Undefined for a link that opens nothing. */
export const ownPageState = async (token: string): Promise<string | undefined> =>
  (await stateOfLink(db(), linkTokenHash(token)))?.state

/** The lines of all nouns for one person. Callers check permissions. */
export async function linesOfPerson(known: Omit<PublishedNow, "plan">): Promise<NounLine[]> {
  const person = { ...known, plan: (await latestPublished(db(), known.eventId))?.snapshot ?? null }
  const [found] = await db().$queryRaw<{ rows: unknown[] }[]>`
    ${PREPARED} SELECT ${rowsOf(new Date(person.now * 60_000))} AS rows
    FROM "Participation" place JOIN "Event" e ON e.id = place."eventId" WHERE place.id = ${person.participationId}`
  const off = await areasOff()
  const lines = Object.entries(PERSON_LINES).map(async ([noun, { lines: linesOf }], at) =>
    isNounOff(noun, off) ? [] : (await linesOf(found?.rows[at] ?? [], person)).map((line) => ({ ...line, noun })),
  )
  return (await Promise.all(lines)).flat()
}

/** The cards of all nouns for the page of a standing link, in the order of the nouns. */
export async function cardsOfLink(link: OpenedLink, visit: LinkVisit): Promise<LinkCard[]> {
  const cards = (await answersInUse(LINK_CARDS)).map(({ linkCards }) => linkCards(link, visit))
  return (await Promise.all(cards)).flat()
}
