import { z } from "zod"

/** Person.formerPosts. The first entry that fits applies. It is stored: only add to it, with defaults. */
export const formerPosts = z
  .array(
    z.object({
      unit: z.string(),
      post: z.string(),
      until: z.iso.datetime({ offset: true }),
      /** It applies only on the lists of these events and bodies. */
      listIds: z.array(z.string()).optional(),
    }),
  )
  .default([])

export type FormerPosts = z.output<typeof formerPosts>
