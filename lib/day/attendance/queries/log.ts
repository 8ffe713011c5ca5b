import { Prisma } from "@/lib/generated/prisma/client"
import { groupedBy } from "@/lib/kernel/grouped"
import { db, PREPARED, type Tx } from "@/lib/platform/db"
import { readTogether } from "@/lib/platform/read-together"
import { packLog } from "../rules/feed"
import type { FeedCursor, LogEntry, RegisterFeed } from "../schema/register"
import type { SharedRoll } from "./roll"

/** Entries as one JSON text: the client takes several times as long to read them row by row. */
const AS_JSON = Prisma.sql`coalesce(json_agg(json_build_object('nonce', nonce, 'participationId', "participationId", 'kind', kind,
  'way', way, 'at', (extract(epoch FROM at) * 1000)::bigint, 'door', door, 'voids', voids, 'number', number)), '[]')::text`

type Log = { entries: LogEntry[]; last: number }

/** Doors of one meeting ask for nearly the same entries, which are read once. */
const logAfter = readTogether<{ meetingId: string; after: number }, Log>(async (tx, asks) => {
  const byMeeting = groupedBy(
    asks.map((input, at) => ({ ...input, nth: at + 1 })),
    ({ meetingId }) => meetingId,
  )
  const logs = [...byMeeting].map(async ([meetingId, own]) => {
    const [row] = await tx.$queryRaw<{ entries: string; last: number | null }[]>`
      ${PREPARED} SELECT ${AS_JSON} AS entries, max(number) AS last FROM "RegisterEntry"
      WHERE "meetingId" = ${meetingId} AND number > ${Math.min(...own.map(({ after }) => after))}`
    const all = JSON.parse(row?.entries ?? "[]") as (LogEntry & { number: number })[]
    return own.map(({ nth, after }) => ({
      nth,
      entries: all.filter(({ number }) => number > after),
      last: Math.max(after, row?.last ?? 0),
    }))
  })
  return (await Promise.all(logs)).flat()
})

/** The entries of a meeting with a number above `after`, and the highest number. Callers check permissions. */
export const readLog = async (meetingId: string, after = 0, tx: Tx = db()): Promise<Log> =>
  (await logAfter(tx, { meetingId, after })) ?? { entries: [], last: after }

/** The entries of these people, by meeting id. Callers check permissions. */
export async function logsOfPeople(participationIds: readonly string[]): Promise<Map<string, LogEntry[]>> {
  const rows = await db().$queryRaw<{ meetingId: string; entries: string }[]>`
    SELECT "meetingId", ${AS_JSON} AS entries FROM "RegisterEntry"
    WHERE "participationId" = ANY(${[...participationIds]}) GROUP BY "meetingId"`
  return new Map(rows.map(({ meetingId, entries }) => [meetingId, JSON.parse(entries) as LogEntry[]]))
}

/** Those of these meetings with an arrival that was not taken back. Callers check permissions. */
export async function meetingsWithArrivals(meetingIds: readonly string[], tx: Tx = db()): Promise<Set<string>> {
  if (meetingIds.length === 0) return new Set()
  const rows = await tx.$queryRaw<{ meetingId: string }[]>`
    SELECT "meetingId" FROM "Register" r WHERE "meetingId" = ANY(${[...meetingIds]}) AND EXISTS (
      SELECT nonce FROM "RegisterEntry" WHERE "meetingId" = r."meetingId" AND kind = 'IN'
      EXCEPT SELECT voids FROM "RegisterEntry" WHERE "meetingId" = r."meetingId")`
  return new Set(rows.map(({ meetingId }) => meetingId))
}

/** What a reader lacks. Callers check permissions. */
export async function feedAfter({ roll, index, stamp }: SharedRoll, cursor: FeedCursor): Promise<RegisterFeed> {
  const known = cursor.stamp === stamp
  const { entries, last } = await readLog(roll.meetingId, known ? cursor.after : 0)
  return { stamp, after: last, entries: packLog(roll, entries), ...(known ? {} : { roll, index }) }
}
