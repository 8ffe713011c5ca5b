import { z } from "zod"
import { planInput } from "../schema"

/** `anew`: everybody who is not locked is seated again. Otherwise those who have a seat keep it. */
export const seatRestInput = planInput.extend({ anew: z.boolean() })
export type SeatRestInput = z.output<typeof seatRestInput>
