import type { z } from "zod"
import type { Outcome } from "@/lib/kernel/outcome"
import type { constraintsInput } from "@/lib/seating/schema/constraint"

/** Saves the complete list; passed in by the page. */
export type SaveConstraints = (input: z.input<typeof constraintsInput>) => Promise<Outcome<{ constraints: number }>>
