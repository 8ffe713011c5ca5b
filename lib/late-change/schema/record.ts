import { z } from "zod"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"
import { frozenSeatV1 } from "@/lib/venues/schema/frozen"

const person = z.object({ id: z.string(), name: z.string() })
const meeting = { meetingId: z.string(), title: z.string(), startsAt: z.string().nullable() }
/** A rostrum row before and after, from the left of the hall. */
const strip = z.object({
  labels: z.array(z.string()).readonly(),
  before: z.array(person.nullable()).readonly(),
  after: z.array(person.nullable()).readonly(),
})
/** Null: no seat. */
const seat = frozenSeatV1.nullable()

const recordV1 = z.object({
  what: z.enum(["leave", "substitute", "joins", "rank"]),
  subject: person,
  reason: z.string(),
  approvedBy: z.string(),
  /** The substitute or newcomer who was put on the list. */
  newcomer: person.nullable(),
  /** The answer that says the person is away. */
  presenceId: z.string().nullable(),
  meetings: z.array(z.object(meeting)),
  seats: z.array(
    z.object({
      ...meeting,
      planId: z.string(),
      strip: strip.nullable(),
      cards: z.array(z.object({ participationId: z.string(), name: z.string(), from: seat, to: seat })),
    }),
  ),
  instead: z.array(z.object({ ...meeting, role: z.enum(["CHAIR", "SPEAK"]), chosen: person })),
  /** Chairs and speakers that were still to be named. */
  open: z.array(z.object({ ...meeting, role: z.enum(["CHAIR", "SPEAK"]) })),
  tasks: z.array(z.object({ id: z.string(), title: z.string(), owner: z.string() })),
  /** Ranks before the change. */
  ranks: z.array(z.object({ participationId: z.string(), rank: z.number().nullable() })),
  quorum: z.array(z.object({ ...meeting, before: z.number(), after: z.number(), needed: z.number() })),
})

const place = z.object({
  from: z.number().nullable(),
  to: z.number().nullable(),
  roomId: z.string().nullable(),
  room: z.string(),
})

const recordV2 = recordV1.extend({
  format: z.literal(2),
  what: z.enum(["leave", "substitute", "joins", "rank", "details", "seat", "time", "hall"]),
  /** Where meetings were and are; `revision`: after the change. */
  places: z.array(z.object({ ...meeting, revision: z.number(), was: place, is: place })),
  halls: z.array(
    z.object({
      ...meeting,
      planId: z.string(),
      hall: z.string(),
      anew: z.boolean(),
      seated: z.number(),
      unseated: z.number(),
    }),
  ),
  /** Seats closed in the plans of these meetings. */
  closed: z.array(z.object({ planId: z.string(), seatId: z.string() })),
  /** The hold that keeps others out of a lost room. */
  closureId: z.string().nullable(),
  /** Name and post before they changed. */
  details: z.object({ name: z.string(), post: z.string() }).nullable(),
})

/** LateChange.record. */
export const recordFormat = frozenFormat(recordV1).next(recordV2, (older) => ({
  ...older,
  format: 2 as const,
  places: [],
  halls: [],
  closed: [],
  closureId: null,
  details: null,
}))
export type ChangeRecord = Newest<typeof recordFormat>
