import { z } from "zod"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"

/** Of the rows that one change removes, this much JSON is kept for undo. */
export const KEPT_ROWS_MB = 32

const rows = z.array(z.record(z.string(), z.unknown()))
const removedV1 = z.object({
  /** Whole rows that were deleted, as PostgreSQL writes them in JSON. */
  deleted: z.array(z.object({ table: z.string(), rows })),
  /** Rows that stayed and lost a reference, each with its key and the values that `columns` had. */
  cleared: z.array(z.object({ table: z.string(), columns: z.array(z.string()), rows })),
  /** Tables whose rows were too large to keep. */
  unkept: z.array(z.string()),
})

/** `removed` of Step.data: what the database deleted or emptied when the step was last made or taken back. */
const removedFormat = frozenFormat(removedV1)
export type RemovedRows = Newest<typeof removedFormat>
export type KeptRow = z.output<typeof rows>[number]

export const NOTHING_REMOVED: RemovedRows = { deleted: [], cleared: [], unkept: [] }

/** The deleted rows of one table. */
export const deletedFrom = ({ deleted }: RemovedRows, table: string): KeptRow[] =>
  deleted.filter((part) => part.table === table).flatMap((part) => part.rows)

/** What a stored step has removed. */
export function removedBy(data: unknown): RemovedRows {
  const { removed } = z.object({ removed: z.unknown().optional() }).parse(data)
  return removed === undefined ? NOTHING_REMOVED : removedFormat.open(removed)
}
