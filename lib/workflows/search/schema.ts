import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

/** A search from the navigation. `event`: also search its people, meetings and seats. */
export const searchInput = z.object({
  q: z.string().trim().max(60).default(""),
  event: idInput.nullable().catch(null),
  /** "people": only the people of the event. */
  only: z.enum(["people"]).nullable().catch(null),
})

export type SearchInput = z.output<typeof searchInput>
