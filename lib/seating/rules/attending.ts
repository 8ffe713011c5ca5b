import { oncePer } from "@/lib/kernel/recent"

/** The ids of those who come to a meeting, as a set. Made once for each list, because most rules of a plan ask for it. */
export const attendingOf = oncePer((attendIds: readonly string[]): ReadonlySet<string> => new Set(attendIds))
