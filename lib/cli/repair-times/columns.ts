import { inParts } from "@/lib/core/people/store/in-parts"
import { quotedNames } from "@/lib/platform/catalogue"
import type { Tx } from "@/lib/platform/db"
import { MARK_COLUMNS } from "@/lib/session/tasks/schema/marks"
import { evidenceInSeals, timeInId } from "./evidence"
import type { History } from "./history"

/** Written as JSON, by `pg` or by the database, and so never shifted. */
const ALWAYS_RIGHT = [
  ...["_prisma_migrations", "ApiChange", "BackupRun", "RegisterEntry"],
  ...["HandMessage.due", "Task.startsAt", "Task.dueAt", "Task.assignedAt", "Task.acceptedAt"],
  ...["LastReminder", "MadePaper", ...MARK_COLUMNS.map((name) => `Task.${name}`)],
]
/** Seals cover the entries' stored times, and their check codes are kept on paper. A message that is due must stay due. */
const LEFT_ALONE = ["AuditEntry", "AuditSeal", "OutboxMessage.nextTryAt"]
/** Some of their rows were written as JSON. Those have a `createdAt` that is right. */
const MIXED = ["Booking", "Occupancy"]
/** Less than the offset of any zone, and more than two clocks differ (milliseconds). */
const NEAR = 7 * 60_000

type Table = { readonly name: string; readonly times: string[]; readonly ids: string[] }
type Row = Readonly<Record<string, string | Date | null>>

/** The true time at which a row was inserted: that in its id, or else the latest that its references and its earliest time imply. */
export function estimateInsertTime(row: Row, history: History, now: Date): number {
  const own = timeInId(row.id)
  if (own !== null) return own
  const values = Object.values(row)
  const times = (row.createdAt ? [row.createdAt] : values).filter((value) => value instanceof Date)
  const past = times.map((time) => history.resolveStamp(time.getTime())).filter((time) => time <= now.getTime())
  return Math.max(past.length > 0 ? Math.min(...past) : 0, ...values.map((value) => timeInId(value) ?? 0))
}

/** The shifted cells of a row, with their right values. */
function correctRow(table: Table, row: Row, history: History, now: Date): Record<string, Date> {
  const insertedAt = estimateInsertTime(row, history, now)
  const isInsertTime = (time: number): boolean => Math.abs(time - insertedAt) < NEAR
  const created = row.createdAt instanceof Date ? row.createdAt.getTime() : Number.NaN
  const isCreatedShifted = isInsertTime(history.unshift(created))
  const atInsert = MIXED.includes(table.name)
    ? !isInsertTime(created) && history.isShiftedAt(insertedAt)
    : history.wasInsertShifted(insertedAt)
  const edited = history.wasEditShifted(String(row.id))
  const corrected: Record<string, Date> = {}
  for (const column of table.times) {
    const value = row[column]
    let isShifted = atInsert
    if (column === "createdAt") isShifted = isCreatedShifted || (atInsert && !isInsertTime(created))
    if (column === "startsAt" || column === "endsAt") isShifted = edited ?? atInsert
    if (isShifted && value instanceof Date) corrected[column] = new Date(history.unshift(value.getTime()))
  }
  return corrected
}

async function repairTable(tx: Tx, table: Table, history: History, now: Date): Promise<number> {
  const { name, times, ids } = table
  const rows = await tx.$queryRawUnsafe<Row[]>(`SELECT ctid::text, ${quotedNames([...ids, ...times])} FROM "${name}"`)
  const changes = rows
    .map((row) => ({ place: row.ctid, cells: correctRow(table, row, history, now) }))
    .filter(({ cells }) => Object.keys(cells).length > 0)
  const assignments = times.map(
    (column) => `"${column}" = coalesce((change.cells->>'${column}')::timestamptz, stored."${column}")`,
  )
  // Calendars take a new time only with a higher revision.
  if (name === "Meeting" || name === "Booking") assignments.push("revision = revision + 1")
  for (const batch of inParts(changes))
    await tx.$executeRawUnsafe(
      `UPDATE "${name}" stored SET ${assignments.join()}
       FROM jsonb_to_recordset($1::jsonb) change (place tid, cells jsonb) WHERE stored.ctid = change.place`,
      JSON.stringify(batch),
    )
  return changes.length
}

async function repairSeals(tx: Tx): Promise<void> {
  const seals = await tx.auditSeal.findMany({ orderBy: { number: "asc" }, omit: { entries: true } })
  const shifted = evidenceInSeals(seals).filter(({ offset }) => offset !== 0)
  await tx.$executeRaw`
    UPDATE "AuditSeal" seal SET "sealedAt" = timestamptz 'epoch' + proven.at * interval '1 millisecond'
    FROM jsonb_to_recordset(${JSON.stringify(shifted)}::jsonb) proven (number int, at bigint) WHERE seal.number = proven.number`
}

/** Runs `work` without the triggers that freeze finished records, and without the constraints against overlaps, which rows pass through on their way. */
async function withoutGuards(tx: Tx, work: () => Promise<void>): Promise<void> {
  const guards = await tx.$queryRaw<{ off: string; on: string }[]>`
    SELECT format('ALTER TABLE %s DISABLE TRIGGER %I', tgrelid::regclass, tgname) AS off,
      format('ALTER TABLE %s ENABLE TRIGGER %I', tgrelid::regclass, tgname) AS "on"
    FROM pg_trigger WHERE tgname ~ '^(guard_.*|only_added|.*_kept)$'
    UNION ALL SELECT format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname),
      format('ALTER TABLE %s ADD CONSTRAINT %I %s', conrelid::regclass, conname, pg_get_constraintdef(oid))
    FROM pg_constraint WHERE conname IN ('occupancy_exclusive', 'DutyShift_no_double')`
  for (const { off } of guards) await tx.$executeRawUnsafe(off)
  await work()
  for (const { on } of guards) await tx.$executeRawUnsafe(on)
}

/** Corrects the shifted cells in all columns of times. Returns the number of rows. */
export async function repairColumns(tx: Tx, history: History, now: Date): Promise<number> {
  const skipped = [...ALWAYS_RIGHT, ...LEFT_ALONE]
  const tables = await tx.$queryRaw<Table[]>`
    SELECT table_name::text AS name, array_agg(column_name::text) FILTER (WHERE udt_name = 'timestamptz') AS times,
      coalesce(array_agg(column_name::text) FILTER (WHERE udt_name = 'text' AND column_name ~ '^id$|Id$'), '{}') AS ids
    FROM information_schema.columns
    WHERE table_schema = 'public' AND NOT ARRAY[table_name::text, table_name || '.' || column_name] && ${skipped}::text[]
    GROUP BY 1 HAVING bool_or(udt_name = 'timestamptz') ORDER BY 1`
  let count = 0
  await withoutGuards(tx, async () => {
    for (const table of tables) count += await repairTable(tx, table, history, now)
    // A shifted hold did not keep others out of its true time. The later of two becomes a conflict to resolve.
    await tx.$executeRaw`
      UPDATE "Occupancy" later SET exclusive = false WHERE exclusive AND EXISTS (
        SELECT FROM "Occupancy" other WHERE other.exclusive AND other.id < later.id AND other."subjectKind" = later."subjectKind"
          AND other."subjectId" = later."subjectId" AND other."from" < later."to" AND later."from" < other."to")`
  })
  await repairSeals(tx)
  return count
}
