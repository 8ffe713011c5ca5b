import { z } from "zod"
import { MAX_SEATS } from "@/lib/core/venues/rules/check/limits"
import { floorEdit, MAX_CHAIRS, MAX_TABLES } from "@/lib/core/venues/schema/floor-plan"
import { layoutName, namedLayoutInput } from "@/lib/core/venues/schema/named-layout"
import { planInput } from "../schema"

export const editLayoutInput = planInput.extend({ edit: floorEdit })
export type EditLayoutInput = z.output<typeof editLayoutInput>

/** What a session's layout starts from. */
const layoutSource = z.discriminatedUnion("kind", [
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
  /** Straight rows before a stage. */
  z.object({ kind: z.literal("rows"), seats: z.number().int().min(1).max(MAX_SEATS) }),
  /** One of the room's named layouts, which the session copies. */
  namedLayoutInput.extend({ kind: z.literal("named") }),
  /** The room's usual layout, which the session then follows again. */
  z.object({ kind: z.literal("room") }),
])
export type LayoutSource = z.output<typeof layoutSource>

export const startLayoutInput = planInput.extend({ from: layoutSource })
export type StartLayoutInput = z.output<typeof startLayoutInput>

export const saveLayoutInput = planInput.extend({ name: layoutName })
export type SaveLayoutInput = z.output<typeof saveLayoutInput>

/** The largest picture or PDF of a venue's own plan that may be uploaded. */
export const MAX_PICTURE_MB = 10
export const MAX_PICTURE_MEGAPIXELS = 100
/** The longer side of a stored picture, in pixels. */
export const STORED_PICTURE_SIDE = 2400

export const floorPictureInput = planInput.extend({ file: z.file() })
export type FloorPictureInput = z.output<typeof floorPictureInput>
