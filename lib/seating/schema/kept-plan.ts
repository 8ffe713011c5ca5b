import { z } from "zod"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"

const keptPlanV1 = z.object({
  planId: z.string(),
  hallId: z.string(),
  /** As stored: SeatingPlan.layout. */
  layout: z.json().optional(),
  hallFromId: z.string().nullable(),
  /** Plans that shared this one's hall seats. */
  followerIds: z.array(z.string()),
  /** As stored: SeatingPlan.settings. */
  settings: z.json(),
  seats: z.array(
    z.object({ seatId: z.string(), participationId: z.string(), locked: z.boolean(), reason: z.json().nullable() }),
  ),
  /** The plan's revision after the change that can be taken back. */
  revision: z.number(),
})

/** Seating plans as they were before they went to another hall: LateChange.before. */
export const keptPlansFormat = frozenFormat(z.object({ plans: z.array(keptPlanV1) }))
export type KeptPlan = Newest<typeof keptPlansFormat>["plans"][number]
