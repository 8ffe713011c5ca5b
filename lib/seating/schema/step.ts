import { z } from "zod"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"

const seat = z.string().nullable()
/** SeatAssignment.reason; one that is no longer understood is read as null. */
const reason = z.unknown()

const stepV1 = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("move"),
    /** Participation id, seat before and after, reason before and after. Short, because a whole hall may move at once. */
    moves: z.array(z.tuple([z.string(), seat, seat, reason, reason])),
    /** SeatingPlan.settings before and after, when they were changed with the seats. */
    settings: z.tuple([z.record(z.string(), z.unknown()), z.record(z.string(), z.unknown())]).nullable(),
    /** SeatingPlan.layout before and after, when it was changed with the seats. */
    layout: z.tuple([z.unknown(), z.unknown()]).optional(),
    /** The leave that was entered with the seats, and the answers that it replaced, as ids of Presence rows. */
    leaves: z.array(z.object({ presenceId: z.string(), formerId: z.string().nullable() })).optional(),
  }),
  z.object({ kind: z.literal("lock"), people: z.array(z.string()), locked: z.boolean() }),
])

/** Step.data of a change of seats. */
export const seatStep = frozenFormat(stepV1)
export type SeatStep = Newest<typeof seatStep>
