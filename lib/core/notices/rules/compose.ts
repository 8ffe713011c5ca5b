import type { Translator } from "next-intl"
import type { MailPayload } from "../schema"
import { ownPageMark } from "./own-page"

export type MailInput = {
  eventId: string
  eventTitle: string
  /** The name of the office, which signs. "" while it has none. */
  office: string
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
}

/** Removes line breaks, so that nothing can be injected into a header. */
const oneLine = (text: string): string => text.replace(/[\r\n\t]+/g, " ").trim()

/** The rounds that are about a schedule, and those whose link has words of its own. */
const OF_SCHEDULE = ["notice", "reminder"]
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
  "bulletin",
  "visit",
] as const

const linkLine = (kind: string, link: string, t: Translator<"notices">): string =>
  OF_SCHEDULE.includes(kind)
    ? t("mail.link", { link })
    : t(`mail.links.${NAMED_LINKS.find((named) => named === kind) ?? "other"}`, { link })

/** The text of one mail. `t` translates the namespace `notices`, key `mail`. */
export function composeMail(input: MailInput, t: Translator<"notices">): MailPayload {
  const paragraphs = [
    t("mail.greeting", { name: input.name }),
    input.body,
    input.lines.map((line) => `· ${line}`).join("\n"),
    input.pageOf && !input.replyTo ? linkLine(input.kind, ownPageMark(input.pageOf), t) : "",
    answerLine(input, t),
    // The notice of a small meeting is signed in its text.
    input.body.endsWith(`\n${input.office}`) ? "" : input.office,
  ]
  return {
    to: oneLine(input.to),
    subject: oneLine(t("mail.subject", { event: input.eventTitle, title: input.title })).slice(0, 300),
    text: paragraphs.filter((paragraph) => paragraph !== "").join("\n\n"),
    eventId: input.eventId,
    name: input.name,
    ...(input.pageOf ? { pageOf: input.pageOf } : {}),
  }
}

function answerLine(input: MailInput, t: Translator<"notices">): string {
  const { replyTo: contact, answerBy: time } = input
  if (!input.wantsAnswer) return contact ? t("noLink.ask", { contact }) : ""
  if (contact) return time ? t("noLink.answerBy", { contact, time }) : t("noLink.answer", { contact })
  return time ? t("mail.answerBy", { time }) : t("mail.answer")
}
