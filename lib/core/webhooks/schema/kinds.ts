import { z } from "zod"

const id = z.string()
const ofEvent = z.object({ eventId: id })
const ofMeeting = ofEvent.extend({ meetingId: id })
const version = z.int().describe("The number of the published version.")
const inVersion = ofMeeting.extend({ version })
const ofBooking = z.object({ bookingId: id })

/** Every kind of webhook, with the shape of its `data`. They hold ids only: the receiver reads the rest with its own rights. */
export const WEBHOOK_DATA = {
  "event.published": ofEvent.extend({ version }).describe("A version of an event or a small meeting was published."),
  "meeting.published": inVersion.describe("A meeting was published for the first time, or after it was cancelled."),
  "meeting.moved": inVersion.describe("A published meeting has another time or room. It keeps its id."),
  "meeting.cancelled": inVersion.describe("A published meeting does not take place."),
  "meeting.seats_changed": inVersion.describe("The published seats of a meeting have changed."),
  "meeting.closed": ofMeeting.describe("A meeting was closed, so its attendance is final."),
  "meeting.reopened": ofMeeting.describe("A closed meeting was opened again."),
  "leave.decided": ofEvent
    .extend({ personId: id, receiptId: id })
    .describe("Leave or a substitute was approved or refused."),
  "booking.created": ofBooking.describe("A room was booked, or asked for."),
  "booking.decided": ofBooking.describe("A request for a room was approved or declined."),
  "booking.moved": ofBooking.describe("A booking has another time or room. It keeps its id."),
  "booking.replaced": ofBooking.describe("A booking gave way to its changed series, or became a small meeting."),
  "booking.cancelled": ofBooking.describe("A booking was cancelled, or freed because nobody came."),
  "item.closed": z.object({ followUpItemId: id }).describe("A follow-up item was closed."),
  "webhook.test": z.object({ webhookId: id }).describe("An administrator has asked for a test."),
} as const

export type WebhookKind = keyof typeof WEBHOOK_DATA

/** Something that has happened. */
export type WebhookNews = {
  [Kind in WebhookKind]: { readonly kind: Kind; readonly data: z.input<(typeof WEBHOOK_DATA)[Kind]> }
}[WebhookKind]

export const webhookKind = z.object(WEBHOOK_DATA).keyof()
/** A test is sent whatever was chosen. */
export const chosenKind = webhookKind.exclude(["webhook.test"])

/** The body that a receiver gets. */
export const webhookBody = (kind: WebhookKind) =>
  z.object({
    type: z.literal(kind),
    timestamp: z.iso.datetime().describe("When it happened. It is the same in every attempt."),
    data: WEBHOOK_DATA[kind],
  })
