import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { detailedAnswerFields, leaveFields } from "@/lib/core/presence/schema"

const version = z.coerce.number().int().min(0).max(100_000)

/** The dates of a series that one card has shown: "<event id>:<version>", with spaces between them. */
const dateVersions = z
  .string()
  .max(40_000)
  .transform((text) => text.split(" ").map((pair) => pair.split(":")))
  .pipe(
    z.array(
      z.tuple([
        idInput,
        z
          .string()
          .regex(/^\d{1,5}$/)
          .transform(Number),
      ]),
    ),
  )

export const acknowledgeInput = z.object({ version, dates: dateVersions.optional() })
/** `series`: a yes also covers the other dates to come. */
export const answerInput = detailedAnswerFields.extend({
  recipientId: idInput,
  version,
  series: z.literal("all").optional(),
})
/** `partners`: the ids of those who cannot come either, with spaces between them. `staying`: likewise, the guests who still come. */
export const leaveInput = detailedAnswerFields
  .omit({ answer: true })
  .extend({ ...leaveFields.shape, version, partners: z.string().max(1000).optional() })
  .extend({ asksGuests: z.literal("yes").optional(), staying: z.string().max(1000).optional() })
export const withdrawLeaveInput = z.object({ presenceId: idInput })
