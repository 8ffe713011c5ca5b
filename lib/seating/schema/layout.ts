import { z } from "zod"
import { floorEdit, MAX_CHAIRS, MAX_TABLES } from "@/lib/core/venues/schema/floor-plan"
import { planInput } from "../schema"

export const editLayoutInput = planInput.extend({ edit: floorEdit })
export type EditLayoutInput = z.output<typeof editLayoutInput>

/** What a session's layout starts from. */
export const layoutSource = z.discriminatedUnion("kind", [
  /** "150 guests at tables of 10". */
  z.object({
    kind: z.literal("tables"),
    guests: z
      .number()
      .int()
      .min(1)
      .max(MAX_TABLES * MAX_CHAIRS),
    size: z.number().int().min(2).max(MAX_CHAIRS),
  }),
  /** The room's usual layout, which the session then follows again. */
  z.object({ kind: z.literal("room") }),
])
export type LayoutSource = z.output<typeof layoutSource>

export const startLayoutInput = planInput.extend({ from: layoutSource })
export type StartLayoutInput = z.output<typeof startLayoutInput>
