import { z } from "zod"
import { storedArrangement } from "@/lib/core/notices/schema/arrangement"

/** Lines of the type `Told`, as a late change stores them until it is published. Only add to it, with defaults. */
export const storedLines = z.array(
  z.object({
    id: z.string(),
    words: z.record(z.string(), z.string()),
    about: z.string().optional(),
    ends: z.boolean().optional(),
    was: z.string().optional(),
    is: z.string().optional(),
    until: z.number().optional(),
    meetingId: z.string().optional(),
    part: z.string().optional(),
    heard: z.union([storedArrangement, z.number()]).optional(),
  }),
)
