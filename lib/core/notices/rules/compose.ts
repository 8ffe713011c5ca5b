import type { Translator } from "next-intl"
import { plainText } from "@/lib/core/branding/rules/mail-text"
import type { Branding } from "@/lib/core/branding/schema"
import type { MailContent } from "@/lib/core/branding/schema/mail"
import type { Locale } from "@/lib/kernel/locale"
import type { MailPayload } from "../schema"
import { ownPageMark } from "./own-page"

/** What only a mail has. `subject` is the whole subject, and `heading` says what happened; the others replace the message's own. */
export type MailWords = Partial<
  Pick<MailContent, "title" | "subtitle" | "heading" | "body" | "summary" | "lines" | "days" | "more" | "calendar">
> & {
  readonly subject?: string
  /** Whether the button asks for a reply. By default it does when a reply is wanted. */
  readonly asksForReply?: boolean
}

export type MailInput = {
  eventId: string
  eventTitle: string
  locale: Locale
  /** The name of the office, which signs. "" while it has none. */
  office: string
  /** Whom to ask, as a sentence. */
  contact?: string
  /** The kind of its round ("cars"), by which the link is named. */
  kind: string
  to: string
  name: string
  title: string
  body: string
  /** Details for this person, one line each. */
  lines: readonly string[]
  /** The participation whose own page is linked; null when they have no link. */
  pageOf: string | null
  /** The deadline as text; null when no answer is wanted. */
  answerBy: string | null
  wantsAnswer: boolean
  /** Whom to answer or ask. Given where phones cannot reach the server, and then takes the place of the link. */
  replyTo?: string
  mail?: MailWords
}

/** Removes line breaks, so that nothing can be injected into a header. */
const oneLine = (text: string): string => text.replace(/[\r\n\t]+/g, " ").trim()

/** The rounds that are about a schedule, and those whose link has words of its own. */
const OF_SCHEDULE = ["notice", "reminder", "upcoming", "calendar"]
const NAMED_LINKS = [
  "cars",
  "buses",
  "lodging",
  "meals",
  "follow-up",
  "suggestions",
  "record",
  "duty",
  "task",
  "shifts",
  "bulletin",
  "visit",
  "materials",
] as const

/** The button to somebody's own page, named by the kind of the round. */
export function pageButton(
  kind: string,
  pageOf: string,
  asksForReply: boolean,
  t: Translator<"notices">,
): NonNullable<MailContent["button"]> {
  const name = OF_SCHEDULE.includes(kind) ? "schedule" : (NAMED_LINKS.find((named) => named === kind) ?? "other")
  const line = t(`mail.links.${name}`, { link: ownPageMark(pageOf) })
  return { label: t(`mail.buttons.${asksForReply ? "reply" : name}`), line }
}

/** Tells the reader whom to ask; "" if there is nobody. */
export function contactLine(
  { contactName, contactPhone, contactEmail }: Pick<Branding, "contactName" | "contactPhone" | "contactEmail">,
  t: Translator<"notices">,
): string {
  const contact = `${contactName} ${contactPhone}`.trim()
  if (!contactEmail) return contact && t("meeting.contact", { contact })
  // The address may be the organisation's, and the name and number somebody else's.
  return contactPhone
    ? t("mail.replyOrCall", { contact })
    : t("mail.replyReaches", { name: contactName || t("noLink.staff") })
}

/** The fields of a payload that hold a mail's words. */
export const wordedMail = (
  subject: string,
  content: MailContent,
): Pick<MailPayload, "subject" | "text" | "content"> => ({
  subject: oneLine(subject).slice(0, 300),
  text: plainText(content),
  content,
})

/** One mail to a person on a list. `t` translates the namespace `notices`, key `mail`. */
export function composeMail(input: MailInput, t: Translator<"notices">): MailPayload {
  const { subject, asksForReply = input.wantsAnswer, ...own } = input.mail ?? {}
  const { body = input.body, heading = input.title } = own
  // The notice of a small meeting has its contact and its signature in its text.
  const isSigned = body.endsWith(`\n${input.office}`)
  const contact = input.replyTo || body.includes(input.contact ?? "") ? "" : input.contact
  const button = input.pageOf && !input.replyTo ? pageButton(input.kind, input.pageOf, asksForReply, t) : undefined
  const request = answerLine(input, asksForReply, t)
  // The button asks for a reply by its label, which the plain text lacks.
  const isAskedByButton = button && asksForReply && request && !input.answerBy
  const content: MailContent = {
    locale: input.locale,
    title: input.eventTitle || input.office,
    heading: subject ? undefined : heading,
    greeting: t("mail.greeting", { name: input.name }),
    body,
    lines: input.lines,
    ...(isAskedByButton ? { button: { ...button, line: `${button.line}\n\n${request}` } } : { button, request }),
    closing: [contact ?? "", isSigned ? "" : input.office].filter(Boolean),
    ...own,
  }
  return {
    to: oneLine(input.to),
    ...wordedMail(subject ?? t("mail.subject", { event: input.eventTitle, title: heading }), content),
    eventId: input.eventId,
    name: input.name,
    ...(input.pageOf ? { pageOf: input.pageOf } : {}),
  }
}

function answerLine(input: MailInput, asksForReply: boolean, t: Translator<"notices">): string {
  const { replyTo: contact, answerBy: time } = input
  if (!input.wantsAnswer) return contact ? t("noLink.ask", { contact }) : ""
  if (contact) return time ? t("noLink.answerBy", { contact, time }) : t("noLink.answer", { contact })
  return time ? t("mail.answerBy", { time }) : t(asksForReply ? "mail.answer" : "mail.answerOwed")
}
