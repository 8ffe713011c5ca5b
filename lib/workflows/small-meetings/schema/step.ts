import { z } from "zod"
import { frozenJoinDetails } from "@/lib/core/meetings/schema/joining"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"

const chartV1 = z.object({
  hallId: z.string(),
  /** Left out when the meeting follows its room. */
  layout: z.json().optional(),
  settings: z.json(),
  constraints: z.json(),
  seats: z.array(z.object({ participationId: z.string(), seatId: z.string(), locked: z.boolean(), reason: z.json() })),
})

const stateV1 = z.object({
  cancelled: z.boolean(),
  title: z.string(),
  /** Minutes since the epoch. */
  from: z.number().nullable(),
  to: z.number().nullable(),
  roomId: z.string().nullable(),
  ...frozenJoinDetails,
  /** Person ids. */
  onlineIds: z.array(z.string()).optional(),
  note: z.string(),
  contactName: z.string(),
  contactPhone: z.string(),
  /** Null where the office does not share its meetings. */
  restricted: z.boolean().nullable(),
  /** In the order of the form. `id` is that of the participation. */
  people: z.array(z.object({ id: z.string(), personId: z.string(), part: z.enum(["DEPUTY", "OBSERVER"]) })),
  chairId: z.string().nullable(),
  agenda: z.array(
    z.object({
      title: z.string(),
      minutes: z.number().nullable(),
      speaker: z.string(),
      reporterIds: z.array(z.string()).optional(),
      attendeeIds: z.array(z.string()).optional(),
    }),
  ),
  calls: z.array(
    z.object({ participationId: z.string(), agendaItems: z.array(z.number()), arrivalMinutes: z.number().optional() }),
  ),
  keyTasks: z.array(z.object({ id: z.string(), ownerId: z.string().nullable() })),
  chart: chartV1.nullable(),
})

/** Step.data in the area "small-meetings". `left`: the meeting after the step was last made or undone. `other`: what it was before that. */
export const meetingStepFormat = frozenFormat(z.object({ left: stateV1, other: stateV1 }))

/** All that an edit or a cancellation of a small meeting can change. People are given by their ids. */
export type MeetingCopy = Newest<typeof meetingStepFormat>["left"]
