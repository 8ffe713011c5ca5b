import { z } from "zod"

/**
 * The settings a plan was made with, frozen with it: the orders of names and seats. In use: never change it, except that
 * a new value of a choice is added here as well (docs/design/publishing.md).
 */
const customsV1 = z.object({
  evenRule: z.enum(["E1", "E2", "centerFixed"]).default("E1"),
  twoPersonRule: z.enum(["sameAsEven", "firstOnLeft"]).default("sameAsEven"),
  strokeRule: z.enum(["surname", "name", "published"]).default("name"),
  strokeTie: z.enum(["structure", "table"]).default("structure"),
  strokeOverrides: z.record(z.string(), z.object({ strokes: z.string() })).default({}),
  sortAs: z.record(z.string(), z.string()).default({}),
})

/** An event as frozen with its plan. */
export const frozenEventV1 = z.object({
  id: z.string(),
  title: z.string(),
  shortTitle: z.string(),
  startsOn: z.string(),
  endsOn: z.string(),
  zone: z.string(),
  settings: customsV1,
})
