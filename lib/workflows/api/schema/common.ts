import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

export const API_ROOT = "/api/v1"
export const REQUESTS_A_MINUTE = 600
const USUAL_PAGE = 100
export const LARGEST_PAGE = 500
export const LARGEST_BODY = 2_000_000
export const LONGEST_KEY = 255

/** An instant in an answer. */
export const instant = z.iso.datetime()
export const isoDate = z.iso.date()
export const iso = (date: Date | null): string | null => date?.toISOString() ?? null

/** An instant in a request. */
export const instantInput = z.iso
  .datetime({ offset: true })
  .refine((text) => text >= "1900" && text < "3000", "The year must be from 1900 to 2999.")
  .transform((text) => new Date(text))

export const idOf = (what: string) => idInput.describe(`The id of ${what}.`)
export const text = (most: number) => z.string().trim().max(most)

export const externalId = z.string().min(1).max(200)
export const withExternalId = {
  externalId: externalId.nullable().optional().describe("The id in your own system. Null takes it away."),
}
export const withRevision = {
  revision: z
    .int()
    .min(0)
    .max(1e9)
    .optional()
    .describe("With it, a change of what has changed since is refused (409)."),
}

/** For a row whose revision is an instant, which is larger. */
export const withLongRevision = {
  revision: z
    .int()
    .min(0)
    .optional()
    .describe(withRevision.revision.description ?? ""),
}

const PRIVATE = "Only for a token that may read private fields."
export const privateText = z.string().optional().describe(PRIVATE)

export const paging = z.object({
  limit: z.coerce.number().int().min(1).max(LARGEST_PAGE).default(USUAL_PAGE),
  cursor: z
    .string()
    .min(1)
    .max(400)
    .optional()
    .describe("`nextCursor` of the page before. Repeat the other parameters."),
})
export type Paging = z.output<typeof paging>

export const listing = paging.extend({
  changedSince: instantInput
    .optional()
    .describe("Only what was written or deleted since. Pass `asOf` of your last reading."),
  externalId: externalId.optional().describe("Only the row with this id of your own system."),
})
export type Listing = z.output<typeof listing>

/** A filter for rows that take time. */
export const period = z.object({
  from: instantInput.optional().describe("Only what ends after this."),
  to: instantInput.optional().describe("Only what starts before this."),
})
export const during = ({ from, to }: z.output<typeof period>) => ({
  endsAt: from && { gt: from },
  startsAt: to && { lt: to },
})

export const pageOf = (row: z.ZodType) =>
  z.object({ data: z.array(row), nextCursor: z.string().nullable().describe("Null on the last page.") })

export const listOf = (row: z.ZodType) =>
  pageOf(row).extend({
    deleted: z.array(z.string()).describe("With `changedSince`: the ids of what was deleted."),
    asOf: instant.describe("Pass it as `changedSince` next time. It is the same on all pages."),
  })

export const problem = z
  .object({
    type: z.string(),
    title: z.string(),
    status: z.int(),
    detail: z.string().describe("For people: Chinese, or English with `Accept-Language: en`."),
    code: z.string().describe("For programs: `room_taken`, `not_allowed`, `bad_input` and so on."),
    data: z.record(z.string(), z.unknown()).describe("The values that `detail` names."),
    errors: z
      .array(z.object({ field: z.string(), detail: z.string() }))
      .optional()
      .describe("Where the input is wrong."),
  })
  .meta({ id: "Problem", description: "A refusal after RFC 9457." })
export type Fault = { field: string; detail: string }

export const tokenRow = z
  .object({
    name: z.string(),
    writes: z.boolean(),
    privateFields: z.boolean(),
    areas: z.array(z.string()).describe("None means all."),
    expiresAt: instant.nullable(),
    account: z.object({ id: z.string(), name: z.string(), role: z.string() }),
  })
  .meta({ id: "Token" })
