import { linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import type { LinkCard, LinkVisit } from "@/lib/core/contracts/link-cards"
import { type OpenedLink, opensNoun } from "@/lib/core/directory/queries/standing-links"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { NO_STATE } from "@/lib/core/meeting-state/schema"
import { answersInUse, areasOff } from "@/lib/core/office/queries/areas"
import { isNounOff } from "@/lib/core/office/schema/areas"
import { Prisma } from "@/lib/generated/prisma/client"
import type { DelegateActor } from "@/lib/kernel/actor"
import { fromMinutes, toMinutes } from "@/lib/kernel/interval"
import { LOCALES, type Locale } from "@/lib/kernel/locale"
import { dayOf, type Zone } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { db, PREPARED } from "@/lib/platform/db"
import { readTogether } from "@/lib/platform/read-together"
import { OWN_STATE } from "@/lib/session/itineraries/queries/own-state"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import type { PublishedNow } from "@/lib/session/itineraries/schema/published-now"
import { LINK_CARDS } from "@/lib/workflows/nouns/answers/link-cards"
import { PERSON_LINES } from "@/lib/workflows/nouns/answers/person-lines"
import { loadHomeNews } from "@/lib/workflows/publishing/queries/home-news"
import {
  loadArrangementsOfPerson,
  loadWholeSchedules,
  SHOWN_NOUNS,
  stampsOf,
  type WholeSchedule,
} from "./queries/schedule"
import { LATER_DATES_STATE, withLaterDates } from "./queries/series"
import { agendaFor, linesOfArrangements, type NounLine } from "./rules"

const NOUNS = [...new Set([...Object.keys(PERSON_LINES), ...SHOWN_NOUNS])]
const OF_PERSON = NOUNS.filter((noun) => PERSON_LINES[noun]?.isOfPerson)
/** The nouns whose lines belong to one event. */
export const OF_EVENT = NOUNS.filter((noun) => !OF_PERSON.includes(noun))

/** SQL: a JSON list with the rows of each of these nouns. */
const rowsOf = (now: Date, nouns: readonly string[]): Prisma.Sql =>
  Prisma.sql`to_json(ARRAY[${Prisma.join(
    nouns.map((noun) => {
      const rows = PERSON_LINES[noun]?.rows
      return rows ? Prisma.sql`(SELECT coalesce(json_agg(own), '[]') FROM (${rows(now)}) own)` : Prisma.sql`'[]'::json`
    }),
  )}])`

/** SQL: a text that changes with the lines and the arrangements of these nouns. */
const stateOfNouns = (now: Date, nouns: readonly string[]): Prisma.Sql =>
  Prisma.sql`(${rowsOf(now, nouns)}::text || ${stampsOf(now, nouns)}::text)`

/** SQL: the `place` and the event `e` by which the nouns are asked about a person, who need have no place anywhere. */
const outsideEvents = (personId: Prisma.Sql, zone: Zone): Prisma.Sql => Prisma.sql`
  (SELECT ${personId} AS "personId", '' AS category, NULL::text AS "standsForId") place,
  (SELECT ${OFFICE_ID}::text AS id, 'office' AS kind, ${zone}::text AS zone, NULL::text AS "bodyId") e`

/** Days after its end, or after a notice, for which an event stays on a person's home. */
const STAYS_DAYS = 14

/** SQL condition: the event `e` of `place` is on the person's home. It needs `withLaterDates`. */
function isCurrent(now: Date): Prisma.Sql {
  const since = new Date(now.getTime() - STAYS_DAYS * 86_400_000)
  return Prisma.sql`e."archivedAt" IS NULL AND (e.kind = 'office' OR e."endsOn" >= ${dayOf(since, "UTC")}
    OR EXISTS (SELECT FROM "Task" WHERE "ownerId" = place.id AND status <> 'DONE')
    OR EXISTS (SELECT FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId"
      WHERE r."participationId" = place.id AND n."createdAt" > ${since}))
    AND (place.id NOT IN (SELECT id FROM later_date)
      OR EXISTS (SELECT FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId"
        WHERE r."participationId" = place.id AND r."toldWithId" IS NULL AND r."readAt" IS DISTINCT FROM n."createdAt" AND n."createdAt" > ${since}))`
}

/** The events that a person's home is about, whether or not a link opens them. */
export async function currentEventIds(personId: string, now: Date): Promise<string[]> {
  const events = await db().$queryRaw<{ id: string }[]>`
    ${PREPARED} ${withLaterDates(Prisma.sql`${personId}`, now)}
    SELECT e.id FROM "Participation" place JOIN "Event" e ON e.id = place."eventId"
    WHERE place."personId" = ${personId} AND ${isCurrent(now)}`
  return events.map(({ id }) => id)
}

// The hashes are a subquery so that the planner cannot count them. Seeing only one, it would plan the statement anew each time.
const stateOfLink = readTogether<string, { state: string }>(
  async (tx, hashes) => tx.$queryRaw`
  ${PREPARED} SELECT ask.nth::int, one.state FROM unnest((SELECT ${hashes}::text[])) WITH ORDINALITY AS ask(hash, nth), LATERAL (
    SELECT md5(coalesce(link.language, '') || ${OWN_STATE} || ${stateOfNouns(clock.now(), NOUNS)}) AS state
    FROM "PersonalLink" link JOIN "Participation" place ON place.id = link."participationId" JOIN "Event" e ON e.id = place."eventId"
    WHERE ask.hash IN (link."tokenHash", link."slipHash") AND link."revokedAt" IS NULL AND e."archivedAt" IS NULL LIMIT 1) one`,
)

/** Changes whenever anything does that stands on the page of a personal link. Undefined for a link that opens nothing. */
export const ownPageState = async (token: string): Promise<string | undefined> =>
  (await stateOfLink(db(), linkTokenHash(token)))?.state

const stateOfStandingLink = readTogether<string, { state: string }>(async (tx, hashes) => {
  const now = clock.now()
  return tx.$queryRaw`
  ${PREPARED} SELECT ask.nth::int, one.state FROM unnest((SELECT ${hashes}::text[])) WITH ORDINALITY AS ask(hash, nth), LATERAL (
    SELECT md5(concat_ws('|', ARRAY(SELECT xmin FROM "OfficeSettings"), ARRAY(SELECT xmin FROM "OfficeBranding"),
      (SELECT xmin FROM "Person" WHERE id = standing."personId"),
      (SELECT ${stateOfNouns(now, OF_PERSON)} FROM ${outsideEvents(Prisma.sql`standing."personId"`, "UTC")}),
      (${withLaterDates(Prisma.sql`standing."personId"`, now)}
      SELECT ${LATER_DATES_STATE} || ARRAY(SELECT concat_ws('|', link.id, link.language, ${OWN_STATE}, ${stateOfNouns(now, OF_EVENT)},
          (SELECT count(*) + count("revokedAt") FROM "PersonalLink" WHERE "participationId" = place.id))
        FROM "Participation" place JOIN "Event" e ON e.id = place."eventId"
        LEFT JOIN "PersonalLink" link ON link."participationId" = place.id AND link."standingLinkId" = standing.id AND link."revokedAt" IS NULL
        WHERE place."personId" = standing."personId" AND ${isCurrent(now)} ORDER BY place.id, link.id)))) AS state
    FROM "StandingLink" standing
    WHERE standing."tokenHash" = ask.hash AND standing."revokedAt" IS NULL AND standing."personId" IS NOT NULL LIMIT 1) one`
})

/** The same for a person's standing link, over all events of their home. Undefined also for the link of a unit. */
export const standingPageState = async (token: string): Promise<string | undefined> =>
  (await stateOfStandingLink(db(), linkTokenHash(token)))?.state

/** The language that the holder of a personal or standing link has chosen; undefined if they have not. */
export async function loadLinkLocale(token: string): Promise<Locale | undefined> {
  const hash = linkTokenHash(token)
  const [link] = await db().$queryRaw<{ language: string | null }[]>`
    ${PREPARED} SELECT language FROM "PersonalLink" WHERE ${hash} IN ("tokenHash", "slipHash") AND "revokedAt" IS NULL
    UNION ALL (SELECT link.language FROM "StandingLink" standing JOIN "Participation" place ON place."personId" = standing."personId"
      JOIN "PersonalLink" link ON link."participationId" = place.id
      WHERE standing."tokenHash" = ${hash} AND standing."revokedAt" IS NULL AND link.language IS NOT NULL
      ORDER BY link."createdAt" DESC LIMIT 1)`
  return LOCALES.find((locale) => locale === link?.language)
}

async function linesFrom(source: Prisma.Sql, nouns: readonly string[], person: PublishedNow): Promise<NounLine[]> {
  const [found] = await db().$queryRaw<{ rows: unknown[] }[]>`
    ${PREPARED} SELECT ${rowsOf(fromMinutes(person.now), nouns)} AS rows FROM ${source}`
  const off = await areasOff()
  const lines = nouns.map(async (noun, at) => {
    const own = isNounOff(noun, off) ? [] : await PERSON_LINES[noun]?.lines(found?.rows[at] ?? [], person)
    // Their wording needs the facts of nouns above `notices`.
    const derived = noun === "notices" ? await loadHomeNews(found?.rows[at] ?? [], person) : []
    return [...derived, ...(own ?? [])].map((line) => ({ ...line, noun }))
  })
  return (await Promise.all(lines)).flat()
}

/** The lines of all nouns, or of these, for one person in one event. `schedule`: theirs, if the caller has read it. Callers check permissions. */
export async function linesOfPerson(
  known: Omit<PublishedNow, "plan">,
  nouns = NOUNS,
  schedule?: WholeSchedule,
): Promise<NounLine[]> {
  const { participationId: id, now } = known
  const { arrangements = [] } = schedule ?? (await loadWholeSchedules([id], fromMinutes(now), nouns)).get(id) ?? {}
  const plan = (await latestPublished(db(), known.eventId))?.snapshot ?? null
  const source = Prisma.sql`"Participation" place JOIN "Event" e ON e.id = place."eventId" WHERE place.id = ${id}`
  const person = { ...known, plan }
  return [...(await linesFrom(source, nouns, person)), ...linesOfArrangements(arrangements, person)]
}

/** What this person may read of a meeting's published agenda. */
export async function loadOwnAgenda({ eventId, participationId }: DelegateActor, meetingId: string): Promise<string[]> {
  const meeting = (await latestPublished(db(), eventId))?.snapshot.meetings.find(({ id }) => id === meetingId)
  return meeting ? agendaFor(meeting, participationId) : []
}

/** The lines that belong to no event, for the holder of a standing link. A link of limited reach gets none of the nouns that are closed to it. */
export async function linesOfHolder(link: OpenedLink, zone: Zone, now: Date): Promise<NounLine[]> {
  if (link.personId === null) return []
  const person = { eventId: OFFICE_ID, participationId: "", now: toMinutes(now), plan: null, meetings: [] }
  const source = outsideEvents(Prisma.sql`${link.personId}::text`, zone)
  const lines = [
    ...(await linesFrom(source, OF_PERSON, { ...person, stateOf: () => NO_STATE })),
    ...linesOfArrangements(await loadArrangementsOfPerson(link.personId, now), person),
  ]
  const guardOf = ({ noun, path }: NounLine): string =>
    path === "/driver" ? "car-accounts" : noun === "replies" ? "suggestions" : noun
  const closed: readonly string[] = GUARDED_NOUNS.filter((noun) => !opensNoun(link, noun))
  return lines.filter((line) => !closed.includes(guardOf(line)))
}

const GUARDED_NOUNS = ["car-accounts", "veterans", "suggestions"] as const

/** The cards of all nouns for the page of a standing link, in the order of the nouns. */
export async function cardsOfLink(link: OpenedLink, visit: LinkVisit): Promise<LinkCard[]> {
  const cards = (await answersInUse(LINK_CARDS)).map(({ linkCards }) => linkCards(link, visit))
  return (await Promise.all(cards)).flat()
}

/** Of those cards, the ones that a person's home has also while a meeting is to come. For most people this is one statement. */
export async function currentCardsOf(link: OpenedLink, visit: LinkVisit): Promise<LinkCard[]> {
  const { personId } = link
  if (personId === null) return []
  const nouns = await answersInUse(LINK_CARDS)
  const conditions = nouns.map(({ mayHaveCurrent }) => mayHaveCurrent?.(personId) ?? Prisma.sql`false`)
  const [found] = await db().$queryRaw<
    { may: boolean[] }[]
  >`${PREPARED} SELECT ARRAY[${Prisma.join(conditions)}] AS may`
  const cards = await Promise.all(
    nouns.filter((_, at) => found?.may[at]).map(({ linkCards }) => linkCards(link, visit)),
  )
  return cards.flat().filter(({ isCurrent }) => isCurrent)
}
