import { z } from "zod"
import { frozenFormat } from "@/lib/kernel/frozen"

const trip = z.object({
  id: z.string(),
  vehicleId: z.string(),
  driverId: z.string().nullable(),
  from: z.number(),
  to: z.number(),
  stops: z
    .array(
      z.object({
        requestId: z.string(),
        leg: z.enum(["OUT", "BACK"]),
        kind: z.enum(["PICK_UP", "DROP_OFF"]),
        placeId: z.string(),
        at: z.number(),
      }),
    )
    .readonly(),
})

/** What a change of the board did: the trips that it touched before and after, and the revisions of their requests. */
export const changeRecord = frozenFormat(
  z.object({
    before: z.array(trip),
    after: z.array(trip),
    revisions: z.record(z.string(), z.number()),
    outageId: z.string().nullable(),
  }),
)
