import { z } from "zod"
import { MOST_RIDERS, REQUEST_SHAPES, REQUEST_STATES } from "@/lib/cars/cars/schema/request"
import { STOP_KINDS, TRIP_STATES } from "@/lib/cars/cars/schema/trip"
import { idInput } from "@/lib/core/events/schema"
import { DUTY_ROLES, POST_ROLE } from "@/lib/session/shifts/schema"
import { idOf, instant, instantInput, period, privateText, text, withExternalId, withRevision } from "./common"

const taskStatus = z.enum(["OPEN", "ACCEPTED", "DONE"])
export const taskRow = z.object({
  id: z.string(),
  eventId: z.string(),
  meetingId: z.string().nullable(),
  kind: z.string(),
  title: z.string(),
  standard: z.string().describe("What counts as done."),
  ownerId: z.string().nullable().describe("A person."),
  dueAt: instant.nullable(),
  status: taskStatus,
  result: z.string(),
  doneAt: instant.nullable(),
})
export const taskFilter = z.object({
  eventId: idInput.optional(),
  meetingId: idInput.optional(),
  status: taskStatus.optional(),
})

export const shiftRow = z.object({
  id: z.string(),
  eventId: z.string(),
  meetingId: z.string().nullable().describe("The meeting with which it moves."),
  role: z.enum([POST_ROLE, ...DUTY_ROLES]).describe("`post` on the rota; the others are the roles of the duty roster."),
  post: z.string().describe("Empty on the duty roster."),
  place: z.string(),
  instructions: z.string(),
  startsAt: instant,
  endsAt: instant,
  needed: z.int().describe("How many people it needs."),
  personIds: z.array(z.string()).describe("The people who have it."),
  cancelled: z.boolean().describe("Its meeting is cancelled."),
})
export const shiftFilter = period.extend({ eventId: idInput.optional(), meetingId: idInput.optional() })

export const placeRow = z.object({ id: z.string(), name: z.string() })

export const tripRow = z.object({
  id: z.string(),
  ticket: z.string().describe("The number of its slip (派车单)."),
  state: z.enum(TRIP_STATES),
  startsAt: instant,
  endsAt: instant,
  vehicle: z.string(),
  plate: z.string(),
  driverId: z.string().nullable().describe("A person."),
  stops: z.array(z.object({ carRequestId: z.string(), kind: z.enum(STOP_KINDS), placeId: z.string(), at: instant })),
})

const shape = z.enum(REQUEST_SHAPES).describe("With RETURN the car is free in between, and with WAIT it waits.")
export const carRequestRow = z.object({
  id: z.string(),
  state: z.enum(REQUEST_STATES),
  fromId: z.string(),
  toId: z.string(),
  shape,
  at: instant,
  arrive: z.boolean(),
  backAt: instant.nullable(),
  riderIds: z.array(z.string()),
  groupName: z.string(),
  groupCount: z.int(),
  purpose: z.string(),
  approvedBy: z.string().nullable().describe("Null while nobody has approved it, also when it needs no approval."),
  selfApproved: z.boolean().describe("Its approver asked for it or rides in it, which the office allows."),
  returnReason: z.string().describe("Why it was sent back."),
  tripIds: z.array(z.string()).describe("The trips that serve it."),
  contact: privateText,
  revision: z.int(),
})

export const newCarRequest = z.strictObject({
  fromId: idOf("a place"),
  toId: idInput.optional().describe("The id of a place. Give either this or `toName`."),
  toName: text(60).min(1).optional().describe("The name of a place, which is added to the list if it is new."),
  shape: shape.optional(),
  at: instantInput.describe("When the riders want to leave, or with `arrive` when they must be there."),
  arrive: z.boolean().optional(),
  backAt: instantInput
    .nullable()
    .optional()
    .describe("When they start back. Without a `shape` it makes the request a RETURN."),
  riderIds: z.array(idInput).max(MOST_RIDERS).optional().describe("People of the directory."),
  groupName: text(40).optional().describe("Riders who are not in the directory."),
  groupCount: z.int().min(0).max(500).optional(),
  purpose: text(100).optional(),
  contact: text(60).optional().describe("Whom the driver calls."),
  ...withExternalId,
})
export const carRequestChange = newCarRequest.partial().extend(withRevision)
