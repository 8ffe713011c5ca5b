import type { Translator } from "next-intl"
import type { MailPayload } from "../schema"
import { ownPageMark } from "./own-page"

export type MailInput = {
  eventId: string
  eventTitle: string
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
}

/** Removes line breaks, so that nothing can be injected into a header. */
const oneLine = (text: string): string => text.replace(/[\r\n\t]+/g, " ").trim()

/** The text of one mail. `t` translates the namespace `notices`, key `mail`. */
export function composeMail(input: MailInput, t: Translator<"notices">): MailPayload {
  const paragraphs = [
    t("mail.greeting", { name: input.name }),
    input.body,
    input.lines.map((line) => `· ${line}`).join("\n"),
    input.pageOf ? t("mail.link", { link: ownPageMark(input.pageOf) }) : "",
    answerLine(input, t),
    t("mail.signature", { event: input.eventTitle }),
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
  if (!input.wantsAnswer) return ""
  return input.answerBy ? t("mail.answerBy", { time: input.answerBy }) : t("mail.answer")
}
