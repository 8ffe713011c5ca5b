import { db } from "@/lib/platform/db"

export type Past = { events: number; people: number; audits: number; messages: number }

/** What an office of ten years has in its database. */
export const TEN_YEARS: Past = { events: 200, people: 100_000, audits: 2_000_000, messages: 300_000 }

const MEETINGS = 100
const GROUPS = 10

/**
 * Fills the database DATABASE_URL names with past events: people, meetings and their rooms' holds, notices with answers, tasks, sent
 * mails and audit rows, as evenly spread as they grow. Rooms and people are shared with the events that are there: `rooms` and
 * `people` are ids of some of them.
 */
export async function pastEvents(past: Past, rooms: readonly string[], people: readonly string[]): Promise<void> {
  const each = Math.floor(past.people / past.events)
  const run = (sql: string, ...values: unknown[]) => db().$executeRawUnsafe(sql, ...values)
  await run(
    `INSERT INTO "Event" (id, title, "shortTitle", "startsOn", "endsOn", settings, "draftRevision", "archivedAt")
     SELECT 'past-' || e, '第' || e || '次会议', '第' || e || '次', to_char(date '2016-01-04' + e * 18, 'YYYY-MM-DD'),
       to_char(date '2016-01-07' + e * 18, 'YYYY-MM-DD'), '{}', 500, now()
     FROM generate_series(1, $1::int) e`,
    past.events,
  )
  await run(
    `INSERT INTO "Group" (id, "eventId", kind, name, "shortName", position)
     SELECT 'past-' || e || '-' || g, 'past-' || e, 'DELEGATION', '第' || g || '代表团', g || '团', g
     FROM generate_series(1, $1::int) e, generate_series(0, $2::int - 1) g`,
    past.events,
    GROUPS,
  )
  await run(
    `INSERT INTO "Person" (id, name, unit, post, phone)
     SELECT 'past-' || p, chr(19968 + p % 2000) || chr(20000 + p % 7919), '第' || p % 500 || '单位', '职工', 19800000000 + p
     FROM generate_series(1, $1::int) p`,
    past.people,
  )
  // One in ten was at the event that is prepared now as well: it is theirs that pages look up.
  await run(
    `INSERT INTO "Participation" (id, "eventId", "personId", category, "groupId", "listNumber")
     SELECT 'past-' || e || '-' || n, 'past-' || e,
       CASE WHEN n % 10 = 0 THEN ($4::text[])[1 + (n / 10) % array_length($4::text[], 1)] ELSE 'past-' || ((e - 1) * $2::int + n) END,
       CASE WHEN n % 8 = 0 THEN 'STAFF' ELSE 'DEPUTY' END::"Category", 'past-' || e || '-' || n % $3::int, n
     FROM generate_series(1, $1::int) e, generate_series(1, $2::int) n ON CONFLICT DO NOTHING`,
    past.events,
    each,
    GROUPS,
    [...people],
  )
  const slot = `date '2016-01-04' + e * 18 + (m / 25) * interval '1 day' + (m % 25) * interval '20 minutes'`
  await run(
    `INSERT INTO "Meeting" (id, "eventId", title, kind, "startsAt", "endsAt", "roomId", position)
     SELECT 'past-' || e || '-m' || m, 'past-' || e, '第' || m || '次会议', '其他', ${slot}, ${slot} + interval '20 minutes',
       ($3::text[])[1 + m % array_length($3::text[], 1)], m
     FROM generate_series(1, $1::int) e, generate_series(0, $2::int - 1) m`,
    past.events,
    MEETINGS,
    [...rooms],
  )
  await run(
    `INSERT INTO "MeetingScope" (id, "meetingId", role, kind, ref) SELECT id, id, 'ATTEND', 'CATEGORY', 'DEPUTY' FROM "Meeting" WHERE id LIKE 'past-%'`,
  )
  await run(
    `INSERT INTO "Occupancy" (id, "eventId", "subjectKind", "subjectId", "from", "to", cause, "causeId", title, exclusive)
     SELECT id, "eventId", 'ROOM', "roomId", "startsAt", "endsAt", 'MEETING', id, title, true FROM "Meeting" WHERE id LIKE 'past-%'`,
  )
  await run(
    `INSERT INTO "Task" (id, "eventId", "meetingId", kind, title, status, "dueAt")
     SELECT id, "eventId", id, 'OTHER', title, 'DONE', "startsAt" FROM "Meeting" WHERE id LIKE 'past-%'`,
  )
  await run(
    `INSERT INTO "Notice" (id, "eventId", kind, title, body, "authorId", "authorName")
     SELECT 'past-' || e || '-n' || n, 'past-' || e, 'EXPLICIT', '通知', '', '', '' FROM generate_series(1, $1::int) e, generate_series(1, 3) n`,
    past.events,
  )
  await run(
    `INSERT INTO "NoticeRecipient" (id, "noticeId", "participationId")
     SELECT n.id || p.id, n.id, p.id FROM "Notice" n JOIN "Participation" p ON p."eventId" = n."eventId" WHERE n.id LIKE 'past-%'`,
  )
  await run(
    `INSERT INTO "Presence" (id, "participationId", "noticeId", answer, "saidAt", "saidById", "saidByName")
     SELECT r.id, r."participationId", r."noticeId", 'ATTEND', now(), 'link:' || r."participationId", ''
     FROM "NoticeRecipient" r WHERE r."noticeId" LIKE 'past-%'`,
  )
  await run(
    `INSERT INTO "OutboxMessage" (id, kind, "dedupeKey", payload, attempts, "sentAt")
     SELECT 'past-' || n, 'mail', 'past-' || n, jsonb_build_object('eventId', 'past-' || 1 + n % $2::int, 'to', 'a@example.org'), 1, now()
     FROM generate_series(1, $1::int) n`,
    past.messages,
    past.events,
  )
  await run(
    `INSERT INTO "AuditEntry" (at, "actorId", "actorName", "eventId", action, "subjectKind", "subjectId", "subjectTitle")
     SELECT timestamp '2016-01-04' + n * interval '2 minutes', 'past', '王伟', 'past-' || 1 + n % $2::int, 'meeting.update', 'meeting',
       'past-' || 1 + n % $2::int || '-m' || n % 100, '会议' FROM generate_series(1, $1::int) n`,
    past.audits,
    past.events,
  )
  // An office's log has been sealed as it grew; otherwise the server would catch up on ten years while it is measured.
  await run(
    `INSERT INTO "AuditSeal" (number, "sealedAt", after, through, count, digest, hash)
     SELECT 1, now(), 0, max(id), count(*), '', '' FROM "AuditEntry"`,
  )
  await run("VACUUM ANALYZE")
}

/** Tables of at least so many rows that were read from end to end since the statistics were reset, with how often. */
export async function readWhole(least: number): Promise<{ table: string; times: number }[]> {
  const rows = await db().$queryRaw<{ table: string; times: bigint }[]>`
    SELECT c.relname AS table, s.seq_scan AS times FROM pg_stat_user_tables s JOIN pg_class c ON c.oid = s.relid
    WHERE c.reltuples >= ${least} AND s.seq_scan > 0 ORDER BY s.seq_tup_read DESC`
  return rows.map((row) => ({ table: row.table, times: Number(row.times) }))
}
