import type { JsonLimits } from "@/lib/kernel/json/measure"
import { LARGEST_FILE_MB } from "../schema/file"

/**
 * The most that is read of a file from a page, so that one read stays under 300 MB of memory. A published event of 3,000 people and
 * 120 meetings has 11 MB, 630,000 values and 60,000 items of lists.
 */
export const PAGE_LIMITS: JsonLimits = { mb: 20, values: 800_000, items: 150_000, shapes: 20_000, depth: 100 }

/** The most that a command reads: what an event of the largest size holds. */
export const COMMAND_LIMITS: JsonLimits = {
  mb: LARGEST_FILE_MB,
  values: 12_000_000,
  items: 3_000_000,
  shapes: 200_000,
  depth: 100,
}
