import { z } from "zod"

/**
 * Somebody who does not come to a meeting, as frozen with its plan. Without the reason, which is personal. In use: never
 * change it (docs/design/publishing.md).
 */
export const frozenAwayV1 = z.object({
  participationId: z.string(),
  standing: z.enum(["onLeave", "substituted"]),
  substituteId: z.string().nullable(),
})
export type FrozenAway = z.output<typeof frozenAwayV1>
