import { z } from "zod"

const person = z.object({ id: z.string(), name: z.string() })
/** As records of changes store it: only add to it, with defaults. */
export const keptPassings = z.array(
  z.object({
    key: z.string(),
    name: z.record(z.string(), z.string()),
    meetingId: z.string().optional(),
    at: z.string().optional(),
    from: person,
    to: person.nullable(),
    memo: z.unknown().optional(),
  }),
)
export type KeptPassing = z.output<typeof keptPassings>[number]
