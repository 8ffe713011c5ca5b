import { type KeptColumns, keptColumns } from "@/lib/core/imports/schema/kept"
import type { Tx } from "@/lib/platform/db"

type KeptByPerson = ReadonlyMap<string, KeptColumns>
type Row = { personId: string; keptColumns: unknown }

const byPerson = (rows: readonly Row[]): KeptByPerson =>
  new Map(rows.map((row) => [row.personId, keptColumns.parse(row.keptColumns)]))

/** The kept columns of the places on an event's list that have any. They are personal data, so callers check permissions. */
export const keptInEvent = async (tx: Tx, eventId: string): Promise<KeptByPerson> =>
  byPerson(
    await tx.$queryRaw<Row[]>`
    SELECT "personId", "keptColumns" FROM "Participation" WHERE "eventId" = ${eventId} AND "keptColumns" <> '[]'`,
  )

/** The same of persons in the directory. */
export const keptOfPersons = async (tx: Tx, personIds: readonly string[]): Promise<KeptByPerson> =>
  byPerson(
    await tx.$queryRaw<Row[]>`
    SELECT id AS "personId", "keptColumns" FROM "Person" WHERE id = ANY(${[...personIds]}::text[]) AND "keptColumns" <> '[]'`,
  )
