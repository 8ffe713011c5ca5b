import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

/** `restricted`: the bodies and events that stay with those who run them. */
export const sharingInput = z.object({ on: z.boolean(), restricted: z.array(idInput).max(5000).default([]) })
export type SharingInput = z.output<typeof sharingInput>
