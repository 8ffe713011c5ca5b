import { withClient } from "@/lib/platform/postgres/connection"
import { LauncherError } from "@/lib/platform/postgres/launcher-error"
import { type Evidence, evidenceInRows, evidenceInSeals, formatOffset, type StoredSeal } from "./evidence"

/** Every start looks at this many of the oldest and of the newest rows of each kind. */
const SAMPLE = 500

export type Query = <Row>(sql: string) => Promise<Row[]>
type Created = { id: string; createdAt: Date }

/** Reads the evidence in all rows, or in `limit` rows at each end. */
export async function loadEvidence(query: Query, limit?: number): Promise<Evidence[]> {
  const read = <Row>(sql: string): Promise<Row[]> =>
    query<Row>(
      limit
        ? `(${sql} ORDER BY 1 LIMIT ${limit}) UNION (${sql} ORDER BY 1 DESC LIMIT ${limit}) ORDER BY 1`
        : `${sql} ORDER BY 1`,
    )
  const hasSeals = (await query(`SELECT 1 WHERE to_regclass('"AuditSeal"') IS NOT NULL`)).length > 0
  const seals = hasSeals
    ? await read<StoredSeal>(`SELECT number, "sealedAt", after, through, count, digest, hash FROM "AuditSeal"`)
    : []
  // Other holds, and imported events, get their `createdAt` from the database, which is right in any zone.
  const holds = await read<Created>(
    `SELECT id, "createdAt" FROM "Occupancy" WHERE cause IN ('MEETING', 'CLOSURE', 'APPOINTMENT', 'TRIP')`,
  )
  const events = await read<Created>(`SELECT id, "createdAt" FROM "Event"`)
  return [
    ...evidenceInSeals(seals),
    ...evidenceInRows(holds),
    ...evidenceInRows(events).filter(({ offset }) => offset !== 0),
  ]
}

/** The message for the operator if the database holds shifted times, or else null. It depends on the rows, not on the server's present zone. */
export const findShiftedTimes = (url: string, limit: number | "all" = SAMPLE): Promise<LauncherError | null> =>
  withClient(url, async (client) => {
    const evidence = await loadEvidence(
      async (sql) => (await client.query(sql)).rows,
      limit === "all" ? undefined : limit,
    )
    const shifted = evidence.find(({ offset }) => offset !== 0)
    if (!shifted) return null
    const zone = `UTC${formatOffset(shifted.offset)}`
    const hours = Math.abs(shifted.offset) / 3_600_000
    return new LauncherError(
      `旧版本曾在时区为 ${zone} 的 PostgreSQL 上写入数据，所存时间偏差 ${hours} 小时，尚未修正。请停止所有实例，以相同的设置和 --data 执行 npx huiwu repair-times。该命令先备份，再修正时间；已发布且尚未召开的会议，将向参会人员发出更正通知。`,
      `An earlier release wrote to this database while PostgreSQL's time zone was ${zone}, so stored times are ${hours} hours off. They have not been changed. Stop all instances and run, with the same settings and --data: npx huiwu repair-times. It makes a backup, repairs the times, and sends a correction to the people of published meetings that are still to come.`,
    )
  })

export async function refuseShiftedTimes(url: string): Promise<void> {
  const found = await findShiftedTimes(url)
  if (found) throw found
}
