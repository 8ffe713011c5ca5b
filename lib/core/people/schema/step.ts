import { z } from "zod"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"

/** Values of changed fields by the name under which they are sent; the group by id, "" = none. */
const values = z.record(z.string(), z.union([z.string(), z.number(), z.boolean(), z.null()]))
/** Null: they were not on the list, and the other side is the whole of them. */
const side = values.nullable()
const stepV1 = z.object({
  people: z.array(z.object({ id: z.string(), personId: z.string(), name: z.string(), before: side, after: side })),
})

/** Step.data of a change of people. */
export const peopleStep = frozenFormat(stepV1)
export type PersonChange = Newest<typeof peopleStep>["people"][number]
export type SentValues = z.output<typeof values>

/** Stands before the heading of a further column of the list, to make it a field of a step. */
export const KEPT_PREFIX = "keptColumns."
