import type { LinkedDelegate } from "@/lib/core/accounts/store/delegates"
import { limitsOf, type OpenedLink, placesOfLink } from "@/lib/core/directory/queries/standing-links"
import { Prisma } from "@/lib/generated/prisma/client"
import { dayOf } from "@/lib/kernel/zoned"
import { db, PREPARED } from "@/lib/platform/db"
import { loadEarlierEntries, loadSchedules } from "@/lib/session/itineraries/queries/schedules"
import { diffItineraries } from "@/lib/session/itineraries/rules/diff"
import type { Change, ItineraryEntry } from "@/lib/session/itineraries/schema"

/** So many of a series' dates to come are in full on a person's home. The later ones are only listed. */
const SERIES_DATES_SHOWN = 3

/** A JSON path to the meetings of a plan that take place and concern the participation `$id`. */
const HAS_MEETING = Prisma.raw(
  `'$.meetings[*] ? (@.cancelled == false && (@.attend[*] == $id || @.chair[*] == $id || @.speak[*] == $id || @.serve[*] == $id))'`,
)

/**
 * SQL: the common table `later_date`, with the person's places in those dates to come that their home only lists. A cancelled
 * date takes no other date's turn. It is in full only among the first few, because a whole series may be cancelled.
 */
export const withLaterDates = (personId: Prisma.Sql, now: Date): Prisma.Sql => Prisma.sql`
  WITH later_date AS MATERIALIZED (SELECT * FROM (
    SELECT *, count(*) FILTER (WHERE "isHeld") OVER earlier AS "heldBefore", count(*) OVER earlier AS "allBefore" FROM (
      SELECT place.id, place."eventId", d."seriesId", e."startsOn", e.zone, v.number,
        concat_ws('|', place.xmin, v."snapshotStamp") AS written,
        coalesce(jsonb_path_exists(v.snapshot, ${HAS_MEETING}, jsonb_build_object('id', place.id)), false) AND place."listedUntil" IS NULL AND NOT place."tasksOnly" AS "isHeld"
      FROM "Participation" place JOIN "SeriesDate" d ON d."eventId" = place."eventId" JOIN "Event" e ON e.id = place."eventId"
      LEFT JOIN LATERAL (SELECT number, "snapshotStamp", snapshot FROM "PlanVersion" WHERE "eventId" = e.id AND number IS NOT NULL ORDER BY number DESC LIMIT 1) v ON true
      WHERE place."personId" = ${personId} AND e."archivedAt" IS NULL AND e."endsOn" >= ${dayOf(now, "UTC")}) own_date
    WINDOW earlier AS (PARTITION BY "seriesId" ORDER BY "startsOn", id ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING)) counted
    WHERE CASE WHEN "isHeld" THEN "heldBefore" ELSE "allBefore" END >= ${SERIES_DATES_SHOWN})`

/** SQL: a text that changes with all that `loadLaterDates` returns. */
export const LATER_DATES_STATE = Prisma.sql`ARRAY(SELECT concat_ws('|', id, zone, number, written,
  (SELECT concat_ws('|', count(*), count("revokedAt"), max("seenVersion")) FROM "PersonalLink" WHERE "participationId" = later_date.id))
  FROM later_date ORDER BY id)`

/** The standing link to which the delegate's link belongs, as far as it opens. Null for a link to one event alone. */
export async function loadStandingLink(delegate: LinkedDelegate): Promise<OpenedLink | null> {
  const standing = await db().standingLink.findFirst({
    where: { revokedAt: null, personId: { not: null }, links: { some: { id: delegate.linkId } } },
  })
  return standing && { ...standing, name: delegate.name, ...(await limitsOf(standing)) }
}

/** One date of a series as it is published for a person. `changes`: those up to `version` that they have not acknowledged. */
export type OwnDate = {
  readonly seriesId: string
  readonly eventId: string
  readonly zone: string
  readonly version: number
  readonly entry: ItineraryEntry
  readonly changes: readonly Change[]
}

type Row = Omit<OwnDate, "entry" | "changes"> & {
  id: string
  seenVersion: number
  /** Since then they were told more than a difference of two schedules. */
  hasRemarks: boolean
}

/**
 * The published dates that the home of this link only lists, earliest first. A date whose news is more than a difference of two
 * schedules has no `changes` here, so that it is not acknowledged before the home shows it in full. A date that the person
 * has lost is among them until they have acknowledged that.
 */
export async function loadLaterDates(link: OpenedLink, now: Date): Promise<OwnDate[]> {
  const rows = await db().$queryRaw<Row[]>`
    ${PREPARED} ${withLaterDates(Prisma.sql`${link.personId}`, now)}
    SELECT later_date.id, "eventId", "seriesId", zone, later_date.number AS version, seen.number AS "seenVersion", EXISTS (
      SELECT FROM "NoticeRecipient" r JOIN "Notice" n ON n.id = r."noticeId" JOIN "PlanVersion" newer ON newer.id = n."versionId"
      WHERE r."participationId" = later_date.id AND newer.number > seen.number
        AND (r.changes @> '[{"code": "late_change"}]' OR r.changes @> '[{"code": "speech_changed"}]')) AS "hasRemarks"
    FROM later_date, LATERAL (SELECT greatest(1, max("seenVersion")) AS number FROM "PersonalLink" WHERE "participationId" = later_date.id) seen
    WHERE later_date.number IS NOT NULL ORDER BY "startsOn", later_date.id`
  if (rows.length === 0) return []
  const opened = await db().participation.findMany({
    where: { ...placesOfLink(link), id: { in: rows.map(({ id }) => id) } },
    select: { id: true },
  })
  const schedules = await loadSchedules(
    db(),
    opened.map(({ id }) => id),
  )
  const dates: OwnDate[] = []
  for (const { id, hasRemarks, seenVersion, ...date } of rows) {
    const schedule = schedules.get(id)
    if (!schedule) continue
    const { entries } = schedule
    const seen =
      hasRemarks || seenVersion >= date.version ? null : await loadEarlierEntries(db(), schedule, seenVersion)
    const changes = seen ? diffItineraries(seen, entries) : []
    const shown = entries.filter(({ removed }) => !removed || changes.length > 0)
    dates.push(...shown.map((entry) => ({ ...date, entry, changes })))
  }
  return dates
}
