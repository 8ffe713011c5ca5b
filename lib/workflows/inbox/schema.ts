import { z } from "zod"

/** The item of the reader's own list whose button was pressed. */
export const settleInput = z.object({ code: z.string().max(60), id: z.string().max(200) })
export type SettleInput = z.output<typeof settleInput>
