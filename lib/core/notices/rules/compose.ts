import type { Translator } from "next-intl"
import type { MailPayload } from "../schema"
import { ownPageMark } from "./own-page"

export type MailAsk = {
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
export function composeMail(ask: MailAsk, t: Translator<"notices">): MailPayload {
  const paragraphs = [
    t("mail.greeting", { name: ask.name }),
    ask.body,
    ask.lines.map((line) => `· ${line}`).join("\n"),
    ask.pageOf ? t("mail.link", { link: ownPageMark(ask.pageOf) }) : "",
    answerLine(ask, t),
    t("mail.signature", { event: ask.eventTitle }),
  ]
  return {
    to: oneLine(ask.to),
    subject: oneLine(t("mail.subject", { event: ask.eventTitle, title: ask.title })).slice(0, 300),
    text: paragraphs.filter((paragraph) => paragraph !== "").join("\n\n"),
    eventId: ask.eventId,
    name: ask.name,
    ...(ask.pageOf ? { pageOf: ask.pageOf } : {}),
  }
}

function answerLine(ask: MailAsk, t: Translator<"notices">): string {
  if (!ask.wantsAnswer) return ""
  return ask.answerBy ? t("mail.answerBy", { time: ask.answerBy }) : t("mail.answer")
}
