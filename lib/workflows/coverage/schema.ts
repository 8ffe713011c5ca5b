import { z } from "zod"
import { idInput, oneEventInput } from "@/lib/core/events/schema"

const part = z.string().max(100).catch("")

/** What the address of the page chooses: an ISO day, a group that is opened, and a person whose holes are shown. */
export const coverageView = z.object({ day: part, group: part, person: part })
export type CoverageView = z.output<typeof coverageView>

export const fillInput = oneEventInput.extend({
  id: idInput,
  chosen: z
    .array(z.object({ column: z.string().max(40), key: z.string().max(2000) }))
    .min(1)
    .max(20),
})
export type FillInput = z.output<typeof fillInput>
