import { Prisma } from "@/lib/generated/prisma/client"

/** Tables that are also written as part of a larger statement, with the columns of a row. */
type Rows = {
  AuditEntry: Prisma.AuditEntryCreateManyInput
  Booking: Prisma.BookingCreateManyInput
  BookingPerson: Prisma.BookingPersonCreateManyInput
  Occupancy: Prisma.OccupancyCreateManyInput
  OutboxMessage: Prisma.OutboxMessageCreateManyInput
}

const quoted = (name: string): Prisma.Sql => Prisma.raw(`"${name}"`)
const columnsOf = (rows: readonly object[]): Prisma.Sql => {
  const names = new Set<string>()
  for (const row of rows) for (const [name, value] of Object.entries(row)) if (value !== undefined) names.add(name)
  return quoted([...names].join('", "'))
}

/**
 * An INSERT of rows as one part of a WITH statement, empty when there are no rows. They are written if the part `after`
 * has a row. The database fills in columns that are not given, but no id.
 */
export const insertRows = <Table extends keyof Rows>(
  table: Table,
  rows: readonly Rows[Table][],
  after: Prisma.Sql,
): Prisma.Sql =>
  rows.length === 0
    ? Prisma.empty
    : Prisma.sql`
  INSERT INTO ${quoted(table)} (${columnsOf(rows)})
  SELECT ${columnsOf(rows)} FROM jsonb_populate_recordset(NULL::${quoted(table)}, ${JSON.stringify(rows)}::jsonb), ${after}`

/** An UPDATE of the row with this id as one part of a WITH statement, if the part `after` has a row. */
export const updateRow = <Table extends "Booking">(
  table: Table,
  id: string,
  values: Partial<Rows[Table]>,
  after: Prisma.Sql,
): Prisma.Sql => Prisma.sql`
  UPDATE ${quoted(table)} SET (${columnsOf([values])}) =
    (SELECT ${columnsOf([values])} FROM jsonb_populate_record(NULL::${quoted(table)}, ${JSON.stringify(values)}::jsonb))
  FROM ${after} WHERE id = ${id}`
