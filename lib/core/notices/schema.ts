import { z } from "zod"
import { mailContent } from "@/lib/core/branding/schema/mail"
import { idInput } from "@/lib/core/events/schema"
import { noticeSettings } from "@/lib/core/events/schema/notices"
import { CATEGORIES } from "@/lib/core/people/schema"
import { detailedAnswerFields } from "@/lib/core/presence/schema"
import { mailedInvitation } from "@/lib/kernel/invitation"

/** A mail in the outbox. Its text names the recipient's own page by a mark (rules/own-page.ts), never by its address. */
export const mailPayload = z.object({
  to: z.string().max(254),
  subject: z.string().max(300),
  text: z.string().max(100_000),
  /** What the HTML is made from. */
  content: mailContent,
  eventId: z.string(),
  /** The event whose branding it has, if that is not `eventId`. */
  brandingOf: z.string().optional(),
  /** Name of the recipient, for the list of failed mails. */
  name: z.string(),
  /** Whose page the text links to. */
  pageOf: z.string().optional(),
  /** The link to choose a password, whose address is filled in like that of a page. */
  passwordLinkId: z.string().optional(),
  /** For the channels that reach a phone. `short` is null when a field of its template had no value. */
  phone: z.string().optional(),
  short: z.string().nullish(),
  shortKind: z.string().optional(),
  values: z.record(z.string(), z.string()).optional(),
  quiet: z.object({ zone: z.string(), quietFrom: z.number(), quietTo: z.number() }).optional(),
  calendar: mailedInvitation.optional(),
  /** What the calendar was sent before this entry: an `InvitationState`. */
  calendarBefore: z.json().optional(),
  /** For a notice that carries a calendar entry: the mail that the entry would have had. */
  calendarMail: z.object({ round: z.string(), subject: z.string(), text: z.string(), content: mailContent }).optional(),
  /** Set for a message that is worded anew before it leaves. */
  derived: z
    .object({
      topic: z.string(),
      /** As in `handWords`. */
      answerBy: z.string().nullable(),
      /** Milliseconds since 1970. 0: it has no words yet, and does not leave. */
      wordedAt: z.number(),
      /** The other notices whose messages it has replaced. */
      noticeIds: z.array(z.string()).optional(),
    })
    .optional(),
  /** The letter whose PDF is attached when the mail leaves. */
  letterId: z.string().optional(),
})
export type MailPayload = z.output<typeof mailPayload>

const ids = z.array(idInput).max(5000).default([])

/** The recipients of a notice: everybody who matches at least one choice. */
export const audience = z.object({
  everybody: z.boolean().default(false),
  categories: z.array(z.enum(CATEGORIES)).max(CATEGORIES.length).default([]),
  groupIds: ids,
  meetingIds: ids,
  /** As many as a table has rows. */
  participationIds: z.array(idInput).max(20_000).default([]),
})
export type Audience = z.output<typeof audience>

export const noticeInput = z.object({
  eventId: idInput,
  title: z.string().trim().min(1).max(120),
  body: z.string().trim().min(1).max(8000),
  audience,
  /** The meeting concerned, if any. */
  meetingId: idInput.nullable().default(null),
  /** Without a meeting: whether people come to the event at all, or what the notice itself asks. */
  asksAbout: z.enum(["EVENT", "NOTICE"]).default("NOTICE"),
  wantsAnswer: z.boolean().default(true),
  /** UTC instant; null = no deadline. */
  answerBy: z.coerce.date().nullable().default(null),
})
export type NoticeInput = z.output<typeof noticeInput>

export const enterAnswerInput = detailedAnswerFields.extend({ recipientId: idInput })
/** noticeId null: the published plan. */
const ofNotice = z.object({ eventId: idInput, noticeId: idInput.nullable() })

/** `exceptIds`: the participations that the sender has unticked. */
export const remindInput = ofNotice.extend({ exceptIds: ids })
/** answerBy null: no deadline. */
export const replyDeadlineInput = ofNotice.extend({ answerBy: z.coerce.date().nullable().default(null) })
export type ReplyDeadlineInput = z.output<typeof replyDeadlineInput>
/** One failed mail, or null for all of the event. */
export const retryMailInput = z.object({ eventId: idInput, messageId: idInput.nullable() })

/** `name`: whose messages to show; "" for any five. */
export const dryRunOf = { name: z.string().trim().max(50).default("") }
export const steerRoundInput = z.object({
  eventId: idInput,
  round: z.string().min(1).max(200),
  how: z.enum(["pause", "resume", "stop", "undo", "urgent"]),
})
export const noticeSettingsInput = noticeSettings.extend({ eventId: idInput })
