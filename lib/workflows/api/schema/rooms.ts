import { z } from "zod"
import { idInput } from "@/lib/core/events/schema"
import { MAX_BOOKING_MINUTES } from "@/lib/schedule/bookings/schema"
import { idOf, instant, instantInput, period, text, withExternalId, withRevision } from "./common"

export const MOST_FREE_DAYS = 62
export const USUAL_FREE_DAYS = 14

export const roomRow = z.object({
  id: z.string(),
  name: z.string(),
  venue: z.string(),
  address: z.string(),
  floor: z.string(),
  capacity: z.int(),
  equipment: z.array(z.string()),
  opensAt: z.string().describe("A clock time of the office, such as 08:00."),
  closesAt: z.string(),
  workdaysOnly: z.boolean(),
  setUpMinutes: z.int(),
  clearAwayMinutes: z.int(),
  bookable: z.boolean().describe("False: only its keeper, organisers and administrators can book it."),
  needsApproval: z.boolean(),
})

export const freeTimesInput = z.strictObject({
  roomId: idInput.optional().describe("Only this room."),
  from: instantInput.optional().describe("Now, if it is left out or has passed."),
  to: instantInput
    .optional()
    .describe(`At most ${MOST_FREE_DAYS} days after \`from\`, and ${USUAL_FREE_DAYS} if it is left out.`),
  minutes: z.coerce.number().int().min(1).max(MAX_BOOKING_MINUTES).default(1).describe("The shortest time of use."),
})
export const freeTimes = z.object({
  data: z.array(z.object({ roomId: z.string(), startsAt: instant, endsAt: instant })),
})

export const bookingRow = z.object({
  id: z.string(),
  roomId: z.string(),
  title: z.string().describe("Empty, like the note and the people, for another's confidential booking."),
  startsAt: instant,
  endsAt: instant,
  status: z.enum(["REQUESTED", "CONFIRMED", "DECLINED", "CANCELLED", "FREED"]),
  note: z.string(),
  expected: z.int(),
  confidential: z.boolean(),
  personIds: z.array(z.string()),
  optionalPersonIds: z.array(z.string()),
  bookedBy: z.string(),
  seriesId: z.string().nullable(),
  revision: z.int(),
})
export const bookingFilter = period.extend({ roomId: idInput.optional() })

/** When something takes place. */
export const times = {
  startsAt: instantInput.describe("With its offset, such as 2027-01-12T09:00:00+08:00. Seconds are dropped."),
  endsAt: instantInput,
}

export const newBooking = z.strictObject({
  roomId: idOf("a room"),
  title: text(200).min(1),
  ...times,
  note: text(2000).optional(),
  expected: z.int().min(0).max(100_000).optional().describe("How many people come."),
  confidential: z.boolean().optional(),
  personIds: z.array(idInput).max(500).optional().describe("Their time is held."),
  optionalPersonIds: z.array(idInput).max(500).optional(),
  ...withExternalId,
})
export const bookingChange = newBooking.partial().extend(withRevision)
