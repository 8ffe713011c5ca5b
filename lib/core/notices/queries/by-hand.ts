import { subDays } from "date-fns"
import { hasOnlySlip } from "@/lib/core/accounts/queries/slips"
import { EVENT_END } from "@/lib/core/people/queries/past-details"
import { Prisma } from "@/lib/generated/prisma/client"
import { toMinutes } from "@/lib/kernel/interval"
import type { Tx } from "@/lib/platform/db"
import { withoutPast } from "../rules/by-hand"
import { type HandMessage, handCalls, handWords } from "../schema/by-hand"
import { saidAbout } from "./said-about"

/** Days for which a message waits that no event's end makes void. */
const WAITING_DAYS = 14

/** SQL condition: message `m` is worded when it is read. */
export const IS_DERIVED = Prisma.sql`(m.words->'isDerived' IS NOT NULL)`

/** SQL: the subject of the derived message `m` in event `e`. A person gets one text for each. */
export const DERIVED_SUBJECT = Prisma.sql`CASE WHEN e.kind = 'office' OR m.kind IN ('cars', 'staff') THEN 'facts of ' || m.kind ELSE 'plan' END`

/** SQL: when all that message `m` says is over. Null unless it names its end, or each of its lines does. */
const OVER_AT = Prisma.sql`to_timestamp(60 * coalesce((m.words->>'until')::float8, (SELECT max((line->>'until')::float8)
  FROM jsonb_array_elements(m.words->'lines') line HAVING count(line->>'until') = count(*))))`

/** SQL: when the meeting was closed of which notice `n` or its `paper` tells. Null for any other message, such as minutes. */
const CLOSED_AT = Prisma.sql`(SELECT max(since) FROM "MeetingState" state WHERE state."eventId" = e.id AND phase = 'closed'
  AND (e.kind = 'meeting' AND n.kind = 'PUBLISHED'
    OR paper.kind <> 'minutes' AND (e.kind = 'meeting' OR state."meetingId" = n."meetingId")))`

/**
 * SQL: the newest notice to the same reader that takes the place of the `paper` which notice `n` carries: the correction of minutes, and
 * for a letter one that puts its meeting off or calls it off, or the changed notice of its small meeting.
 */
const SUCCESSOR = Prisma.sql`
  SELECT later.id, later.kind FROM "NoticeRecipient" r JOIN "Notice" later ON later.id = r."noticeId"
    LEFT JOIN "Letter" next ON next."noticeId" = later.id LEFT JOIN "PlanVersion" v ON v.id = later."versionId"
  WHERE paper.kind IS NOT NULL AND r."participationId" = place.id AND later.id > n.id AND CASE paper.kind
    WHEN 'minutes' THEN next.content->>'kind' = 'minutes' AND later."meetingId" = n."meetingId"
    ELSE e.kind = 'meeting' AND v.number > 1 OR next.content->>'kind' IN ('postponed', 'cancelled')
      AND (e.kind = 'meeting' OR later."meetingId" IS NULL OR later."meetingId" = n."meetingId") END
  ORDER BY later.id DESC LIMIT 1`

/** SQL: when the small meeting ends of which notice `n` or its `paper` tells, even if nobody closes it. */
const ENDS_AT = Prisma.sql`CASE WHEN e.kind = 'meeting' AND (n.kind = 'PUBLISHED' OR paper.kind <> 'minutes')
  THEN (SELECT greatest(max("endsAt"), m.due) FROM "Meeting" WHERE "eventId" = e.id HAVING count("endsAt") > 0) END`

/** SQL: when message `m` is no longer worth telling. */
const LAPSES_AT = Prisma.sql`coalesce(${CLOSED_AT}, ${OVER_AT}, ${ENDS_AT}, greatest(m.due + interval '1 day',
  CASE WHEN e.kind <> 'office' AND m.kind <> 'suggestions' AND m."createdAt" < ${EVENT_END} THEN ${EVENT_END}
    ELSE m."createdAt" + make_interval(days => ${WAITING_DAYS}) END))`

/**
 * SQL condition: `said` is leave that a late change entered without a request, which does not show that its person has heard the schedule in `m`.
 * They need that if they return. Each notice of a small meeting is complete in itself.
 */
const IS_DESK_ABSENCE = Prisma.sql`(said.answer <> 'ATTEND' AND e.kind <> 'meeting' AND ${IS_DERIVED}
  AND EXISTS (SELECT FROM "LateChange" WHERE "eventId" = e.id AND record->>'presenceId' = said.id
    AND record->>'bar' IS NULL AND NOT record @> '{"wasRequest": true}'))`

/** SQL condition: `said` is the yes with which an absence has ended. It does not show that its person has heard what they missed. */
const IS_RETURN = Prisma.sql`(said.answer = 'ATTEND' AND EXISTS (SELECT FROM "Presence" absence
  WHERE absence."participationId" = place.id AND absence.decision = 'APPROVED' AND absence."endedAt" = said."saidAt"))`

/** SQL condition: message `m` is about the plan, and what its reader has seen or answered may lack the joining details. */
export const LACKS_JOINING = Prisma.sql`(m.kind = 'notice' AND ${hasOnlySlip(Prisma.sql`m."createdAt"`)})`

/** SQL: the first sign since message `m` that its reader knows. A later notice about the plan serves for an earlier one and for the invitation to reply, and a successor for its paper. */
const KNOWN = Prisma.sql`
  SELECT m.how, m."toldAt" AS at, CASE m.how WHEN 'page' THEN 1 ELSE 0 END AS nth WHERE m."toldAt" IS NOT NULL
  UNION ALL SELECT CASE WHEN r."readAt" >= m."createdAt" THEN 'receipt' ELSE 'sent' END, greatest(r."readAt", r."mailedAt"), 1
    FROM "NoticeRecipient" r JOIN "Notice" later ON later.id = r."noticeId"
    WHERE r."participationId" = place.id AND (later.id IN (n.id, successor.id)
        OR later.kind = 'PUBLISHED' AND (m.kind = 'invite' OR n.kind = 'PUBLISHED' AND later.id > n.id))
      AND (r."readAt" >= m."createdAt" AND NOT (later.kind = 'PUBLISHED' AND ${LACKS_JOINING}) OR m.kind = 'notice' AND m.failure IS NULL AND r."mailedAt" >= m."createdAt"
        OR later.id IS DISTINCT FROM n.id AND r."mailedAt" >= m."createdAt")
  UNION ALL SELECT 'receipt', said."saidAt", 1 FROM "Presence" said, "NoticeRecipient" r
    WHERE r."noticeId" = n.id AND r."participationId" = place.id AND ${saidAbout}
      AND said."saidAt" > greatest(m."createdAt", (m.words->>'unheardAt')::timestamptz) AND NOT ${IS_DESK_ABSENCE} AND NOT ${IS_RETURN}
      AND NOT (n.kind = 'PUBLISHED' AND said.answer = 'ATTEND' AND ${LACKS_JOINING})
  ORDER BY 3, 2 LIMIT 1`

/** SQL condition: message `m` has yet to be passed on. */
export const stillWaits = (now: Date): Prisma.Sql =>
  Prisma.sql`m."toldAt" IS NULL AND ${LAPSES_AT} > ${now} AND known.how IS NULL`

/** SQL condition: the same, but for an answer that is being recorded at `now`, or for leave. It waits again if they are withdrawn. */
export const waitedUntil = (now: Date): Prisma.Sql =>
  Prisma.sql`m."toldAt" IS NULL AND ${LAPSES_AT} > ${now} AND (known.how IS NULL OR known.at = ${now}
    OR known.at IN (SELECT "saidAt" FROM "Presence" WHERE "participationId" = place.id AND answer <> 'ATTEND' AND "endedAt" IS NULL))`

const rowsWhere = (which: Prisma.Sql): Prisma.Sql => Prisma.sql`
  FROM "HandMessage" m JOIN "Participation" place ON place.id = m."participationId" JOIN "Event" e ON e.id = place."eventId"
  JOIN "Person" person ON person.id = place."personId" LEFT JOIN "Group" g ON g.id = place."groupId"
  LEFT JOIN "Notice" n ON m.kind IN ('notice', 'reminder') AND n.id = split_part(m.key, ':', 2)
  LEFT JOIN LATERAL (SELECT content->>'kind' AS kind FROM "Letter" WHERE "noticeId" = n.id) paper ON true
  LEFT JOIN LATERAL (${SUCCESSOR}) successor ON true
  LEFT JOIN LATERAL (${KNOWN}) known ON true
  WHERE e."archivedAt" IS NULL AND place."listedUntil" IS NULL AND NOT EXISTS (SELECT FROM "Death" WHERE "personId" = person.id) AND ${which}`

/** The rounds in which a message that `which` selects still waits. Each is read up to the first. Callers check permissions. */
export async function waitingRounds(tx: Tx, which: Prisma.Sql, now: Date): Promise<string[]> {
  const waits = Prisma.sql`m.round = unticked.round AND ${stillWaits(now)} AND ${which}`
  const rows = await tx.$queryRaw<{ round: string }[]>`
    SELECT round FROM (SELECT DISTINCT round FROM "HandMessage" WHERE "toldAt" IS NULL) unticked,
      LATERAL (SELECT ${rowsWhere(waits)} LIMIT 1) found`
  return rows.map(({ round }) => round)
}

/** The ids of their events. Callers check permissions. */
export async function eventsOfMessages(tx: Tx, which: Prisma.Sql): Promise<string[]> {
  const rows = await tx.$queryRaw<{ id: string }[]>`SELECT DISTINCT e.id ${rowsWhere(which)}`
  return rows.map(({ id }) => id)
}

/** How many people have a message, among those that `which` selects, that has lapsed untold. Callers check permissions. */
export async function countLapsed(tx: Tx, which: Prisma.Sql, now: Date): Promise<number> {
  const lapsed = Prisma.sql`known.how IS NULL AND ${LAPSES_AT} <= ${now} AND (m.kind = 'notice' OR NOT ${IS_DERIVED}) AND ${which}`
  const [row] = await tx.$queryRaw<
    { count: number }[]
  >`SELECT count(DISTINCT person.id)::int AS count ${rowsWhere(lapsed)}`
  return row?.count ?? 0
}

type Row = Omit<HandMessage, "words" | "calls" | "hasNamesake"> & { words: string; calls: unknown }

/**
 * The messages by hand that `which` selects, oldest first, without those of the dead and of people who have left their list. `which`
 * may speak of the message `m`, its event `e` and `person`. Callers check permissions.
 */
export async function handMessages(tx: Tx, which: Prisma.Sql, now: Date): Promise<HandMessage[]> {
  const rows = await tx.$queryRaw<Row[]>`
    SELECT m.key, m.round, m.kind, m."participationId", m.words::text, m.failure, m.urgent, m."createdAt", m.calls, m.via, m."toldBy",
      CASE WHEN 'PUBLISHED' IN (n.kind, successor.kind) THEN 'plan'
        WHEN ${IS_DERIVED} THEN ${DERIVED_SUBJECT}
        ELSE coalesce(successor.id, n.id, m.kind) END AS subject,
      paper.kind IS NOT NULL AS "isWhole",
      coalesce(m.due, (SELECT min("startsAt") FROM "Meeting" WHERE "eventId" = e.id AND "endsAt" > ${now})) AS due,
      e.id AS "eventId", e.zone, place."personId", person.name, person.unit, person."isPlaceholder" AS "awaitsName",
      CASE WHEN person."isPlaceholder" AND person.phone = '' THEN coalesce((SELECT liaison.phone FROM "Unit" own
        JOIN "Person" liaison ON liaison.id = own."liaisonId" WHERE own.name = person.unit), '') ELSE person.phone END AS phone,
      coalesce(g.name, '') AS "groupName",
      place.rank, place.duty, place.category::text, known.how, known.at AS "knownAt", ${LAPSES_AT} <= ${now} AS "hasLapsed"
    ${rowsWhere(which)}
    ORDER BY m."createdAt", m.round, place."listNumber", m.key`
  if (rows.length === 0) return []
  const shared = await tx.$queryRaw<{ key: string; count: number }[]>`
    SELECT "eventId" || name AS key, count(*)::int AS count FROM "Participation" place JOIN "Person" person ON person.id = place."personId"
    WHERE "eventId" = ANY(${[...new Set(rows.map(({ eventId }) => eventId))]}) GROUP BY "eventId", name HAVING count(*) > 1`
  const namesakes = new Map(shared.map(({ key, count }) => [key, count]))
  // The messages of a round mostly have the same words.
  const parsed = new Map<string, HandMessage["words"]>()
  const wordsIn = (json: string): HandMessage["words"] => {
    const words = parsed.get(json) ?? withoutPast(handWords.parse(JSON.parse(json)), toMinutes(now))
    parsed.set(json, words)
    return words
  }
  return rows.map((row) =>
    Object.assign(row, {
      hasNamesake: namesakes.has(row.eventId + row.name),
      places: row.awaitsName ? namesakes.get(row.eventId + row.name) : undefined,
      words: wordsIn(row.words),
      calls: handCalls.parse(row.calls),
    }),
  )
}

/** SQL condition: message `m` is recent or still to come, and not over, so that its reader's home says it. */
export const isNews = (now: Date): Prisma.Sql =>
  Prisma.sql`(m."createdAt" > ${subDays(now, WAITING_DAYS)} OR m.due > ${now}) AND coalesce(${OVER_AT} > ${now}, true)`
