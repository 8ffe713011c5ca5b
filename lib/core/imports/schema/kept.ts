import { z } from "zod"

/** The columns of a file for which a record has no field, in the order of the file. */
export const keptColumns = z.array(z.object({ heading: z.string(), text: z.string() })).default([])
export type KeptColumns = z.output<typeof keptColumns>

/** `columns`: of one record. `text`: characters of one cell. */
export const KEPT_LIMITS = { columns: 40, text: 4000 } as const
