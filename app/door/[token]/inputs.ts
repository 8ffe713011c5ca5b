import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"

/** The actions of the door page for the displayed booking: confirm the arrival, or extend by 30 minutes. */
export const doorInput = z.object({
  token: z.string().max(200),
  want: z.enum(["arrive", "extend"]),
  bookingId: idInput,
})
