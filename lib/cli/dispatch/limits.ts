import { JSON_LIMITS, type JsonLimits } from "@/lib/kernel/json/measure"

/** The largest problem. The table of ways between its places must leave the command under 200 MB. `number`: any one, in size. */
export const DISPATCH_LIMITS = { requests: 1500, vehicles: 300, points: 20_000, travel: 1050, number: 1e8 } as const

/** A full table of travel times needs more room than other files that people write. */
export const DISPATCH_JSON: JsonLimits = { ...JSON_LIMITS, mb: 24, values: 1_200_000, items: 1_150_000 }
