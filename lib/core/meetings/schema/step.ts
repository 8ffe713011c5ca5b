import { z } from "zod"
import { frozenFormat, type Newest } from "@/lib/kernel/frozen"
import { frozenJoinDetails } from "./joining"

const text = z.string()
const minutes = z.number().nullable()
/** Everything a meeting consists of, beside its id and revision. */
const stateV1 = z.object({
  parentId: text.nullable(),
  code: text,
  title: text,
  kind: text,
  from: minutes,
  to: minutes,
  roomId: text.nullable(),
  layout: text,
  scopes: z.array(
    z.object({
      role: text,
      kind: text,
      ref: text,
      participationId: text.nullable(),
      optional: z.boolean().optional(),
      moderator: z.boolean().optional(),
      optionId: text.optional(),
      agendaItems: z.array(z.number()).optional(),
      arrivalMinutes: z.number().optional(),
    }),
  ),
  scopeText: text,
  chairText: text,
  note: text,
  dress: text,
  position: z.number(),
  cancelled: z.boolean(),
  agenda: z.array(
    z.object({
      title: text,
      minutes,
      speaker: text,
      reporterIds: z.array(text).optional(),
      attendeeIds: z.array(text).optional(),
    }),
  ),
  minutes,
  equipment: z.array(text),
  allowedDays: z.array(text),
  waitsFor: z.array(z.object({ meetingId: text, minutes: z.number(), days: z.number() })),
  pinned: z.boolean(),
  externalId: text,
  otherRoomIds: z.array(text).optional(),
  description: text.optional(),
  track: text.optional(),
  ...frozenJoinDetails,
  freeSeating: z.boolean().optional(),
  opensEvent: z.boolean().optional(),
})
export type MeetingState = z.output<typeof stateV1>

/** The values that differ. Null: there was no such meeting, and the other side is the whole of it. */
const side = stateV1.partial().nullable()
const stepV1 = z.object({ meetings: z.array(z.object({ id: text, title: text, before: side, after: side })) })

/** Step.data of a change of meetings. */
export const meetingStep = frozenFormat(stepV1)
export type MeetingChange = Newest<typeof meetingStep>["meetings"][number]
