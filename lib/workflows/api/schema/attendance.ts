import { z } from "zod"
import { calendarDay, idInput } from "@/lib/core/events/schema"
import { ANSWERS, answerFields } from "@/lib/core/presence/schema"
import { DAY_STANDINGS } from "@/lib/day/attendance/schema/register"
import { idOf, instant, instantInput, privateText, text } from "./common"

export const receiptRow = z.object({
  id: z.string(),
  eventId: z.string(),
  personId: z.string(),
  meetingId: z.string().nullable(),
  noticeId: z.string().nullable(),
  from: instant.nullable().describe("Without a meeting, a notice or these times it is about the whole event."),
  to: instant.nullable(),
  answer: z.enum(ANSWERS),
  decision: z.enum(["PENDING", "APPROVED", "REFUSED"]).nullable(),
  decidedBy: z
    .string()
    .nullable()
    .describe("The name of who decided. Null while it waits, and where nobody was named."),
  decisionEnteredBy: z.string().nullable().describe("The account that entered the decision of somebody else."),
  selfApproved: z.boolean().describe("The absent person approved it, which the office allows."),
  substituteName: z.string(),
  substitutePost: z.string(),
  saidAt: instant,
  endedAt: instant.nullable().describe("When it was taken back, or replaced by a newer receipt."),
  reason: privateText,
  decisionNote: privateText,
  substitutePhone: privateText,
})
export const receiptFilter = z.object({ eventId: idInput.optional(), personId: idInput.optional() })

export const newReceipt = z
  .strictObject({
    personId: idOf("a person"),
    meetingId: idInput.optional().describe("The meeting that it is about. Give either this or `eventId`."),
    eventId: idInput.optional().describe("The event that it is about."),
    day: calendarDay.optional().describe("With `eventId`: it is about this day alone."),
    ...answerFields.shape,
  })
  .refine(({ meetingId, eventId, day }) => (meetingId ? !eventId && !day : Boolean(eventId)), {
    path: ["meetingId"],
    message: "Give either meetingId, or eventId and perhaps day.",
  })
export type NewReceipt = z.output<typeof newReceipt>

export const newDecision = z.strictObject({
  decision: z.enum(["APPROVED", "REFUSED"]),
  note: text(500).default("").describe("A refusal needs it."),
  decidedBy: text(50).optional().describe("The leader whose decision this enters. Without it the account decides."),
})

const DIRECTIONS = ["IN", "OUT"] as const

export const attendanceRow = z
  .object({
    personId: z.string(),
    name: z.string(),
    unit: z.string(),
    expected: z.boolean(),
    came: z.boolean(),
    standing: z.enum(DAY_STANDINGS),
    arrivedAt: instant.nullable(),
    leftAt: instant.nullable(),
    checkIns: z.array(z.object({ id: z.string(), kind: z.enum(DIRECTIONS), at: instant })),
  })
  .meta({ id: "Attendance" })

const reason = text(200).min(2).default("API").describe("It stands in the register beside the entry.")
export const newCheckIn = z.strictObject({
  personId: idOf("a person"),
  kind: z.enum(DIRECTIONS).default("IN"),
  at: instantInput.optional().describe("Now, if it is left out or lies ahead."),
  reason,
})
export const voidCheckInInput = z.strictObject({ reason })
