import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"

export const NEW_TERM = "directory.new_term"

/** `bodyId`: the term that ends. `term` and `day`: the name and the first day of the new one. */
export const newTermInput = z.object({ bodyId: idInput, term: z.string().trim().min(1).max(40), day: calendarDay })
export type NewTerm = z.output<typeof newTermInput>
