import type { z } from "zod"

/** Makes a parse stop at the first value of a wrong type. A list of all faults of a large value weighs many times the value. */
export const UNTIL_FIRST_FAULT: z.core.ParseContextInternal<z.core.$ZodIssue> = { abortEarly: true }
