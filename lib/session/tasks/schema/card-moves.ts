import { z } from "zod"

/** Task.cardMoves: every move that changes have asked of the task, in their order. See `TaskCardMove`. */
export const taskCardMoves = z.array(
  z.object({
    card: z.string(),
    from: z.string().nullable(),
    to: z.string().nullable(),
    part: z.number().optional(),
    isUnpublished: z.literal(true).optional(),
  }),
)
