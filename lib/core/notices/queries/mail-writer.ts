import { delegateLanguages } from "@/lib/core/accounts/store/language"
import { loadBranding } from "@/lib/core/branding/queries"
import type { Branding } from "@/lib/core/branding/schema"
import type { routedPeople } from "@/lib/core/channels/queries"
import type { EventHead } from "@/lib/core/events/schema"
import { OFFICE_ID } from "@/lib/core/events/schema"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { pick } from "@/lib/kernel/pick"
import { Recent } from "@/lib/kernel/recent"
import { dayAndTime, shortDay, timeOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import { composeMail, contactLine } from "../rules/compose"
import { ownPageMark } from "../rules/own-page"
import { shortDetail, shortLines, shortText } from "../rules/short"

import type { MailPayload } from "../schema"
import type { ToldWords } from "../schema/words"

export type Recipient = Awaited<ReturnType<typeof routedPeople>>["people"][number]
type MailWriter = (to: Recipient, roundKind: string, words: (locale: Locale) => ToldWords) => MailPayload

export const quietHoursOf = ({ zone, settings }: EventHead): NonNullable<MailPayload["quiet"]> => ({
  zone,
  ...pick(settings.limits, ["quietFrom", "quietTo"]),
})

/** A message outside any event has a contact for its kind instead of the organisation's. */
async function loadSender(tx: Tx, event: EventHead): Promise<Branding> {
  const branding = await loadBranding(event, tx)
  return event.id === OFFICE_ID ? { ...branding, ...pick(event.settings, ["contactName", "contactPhone"]) } : branding
}

const contactOf = ({ contactName, contactPhone }: Branding): string => `${contactName} ${contactPhone}`.trim()

/** Whom to ask, and the office's name, for the end of a text that is passed on by hand. */
export async function loadSignature(tx: Tx, event: EventHead): Promise<string[]> {
  const sender = await loadSender(tx, event)
  const contact = contactOf(sender)
  return [contact && wordsFor(officeLocale(), "notices")("meeting.contact", { contact }), sender.organisation].filter(
    Boolean,
  )
}

/** The same for the end of a mail. */
export async function loadClosing(tx: Tx, event: EventHead, locale: Locale): Promise<string[]> {
  const sender = await loadSender(tx, event)
  return [contactLine(sender, wordsFor(locale, "notices")), sender.organisation].filter(Boolean)
}

/** What is known of a derived message before it is worded. */
export type MessageHead = Pick<ToldWords, "title" | "wantsAnswer" | "answerBy">

/** Makes the payload of a derived message that the worker has yet to word. Callers check permissions. */
export async function loadMailMarker(
  tx: Tx,
  { id: eventId, shortTitle: topic }: EventHead,
): Promise<(to: Recipient, head: (locale: Locale) => MessageHead) => MailPayload> {
  const languageOfPerson = await delegateLanguages(tx, eventId)
  const subjects = new Recent<string>(10)
  return ({ id, name, email, phone, route }, head) => {
    const locale = languageOfPerson(id)
    const { title, wantsAnswer, answerBy } = head(locale)
    const subject =
      subjects.get(locale + title) ??
      subjects.set(locale + title, wordsFor(locale, "notices")("mail.subject", { event: topic, title }).slice(0, 300))
    return {
      eventId,
      name,
      subject,
      to: email,
      text: "",
      pageOf: id,
      content: { locale, title: topic, body: "" },
      derived: { topic, answerBy: wantsAnswer ? (answerBy ?? "") : null, wordedAt: 0 },
      ...(route.some((way) => way !== "mail") && { phone }),
    }
  }
}

/** Composes the mail and the short text for a person, in their language. With `wordedAt` they are marked as derived. Callers check permissions. */
export async function loadMailWriter(tx: Tx, event: EventHead, wordedAt?: Date): Promise<MailWriter> {
  const { id: eventId, shortTitle, zone, settings } = event
  const languageOfPerson = await delegateLanguages(tx, eventId)
  const sender = await loadSender(tx, event)
  const office = sender.organisation
  const wording = perLanguage((locale) => wordsFor(locale, "notices"))
  const quiet = quietHoursOf(event)
  const contact = contactOf(sender)
  const contactIn = perLanguage((locale) => contactLine(sender, wording(locale)))
  const hasLinks = (await loadLinkAddress(tx)) !== null
  return ({ id, name, email, phone, route }, roundKind, words) => {
    const locale = languageOfPerson(id)
    const t = wording(locale)
    const { short, essentials = [], mail: mailWords, ...content } = words(locale)
    const { kind = "other", gist, at, where } = short ?? {}
    const lines = [...essentials, ...content.lines]
    const replyTo = hasLinks ? undefined : contact || office || t("noLink.staff")
    const mail = composeMail(
      {
        answerBy: null,
        wantsAnswer: false,
        ...content,
        lines,
        eventId,
        eventTitle: shortTitle,
        office,
        kind: roundKind,
        to: email,
        name,
        pageOf: id,
        replyTo,
        locale,
        contact: contactIn(locale),
        mail: mailWords?.(),
      },
      t,
    )
    const answerBy = content.wantsAnswer ? (content.answerBy ?? "") : null
    const derived = wordedAt && { topic: shortTitle, answerBy, wordedAt: wordedAt.getTime() }
    if (route.every((way) => way === "mail")) return { ...mail, derived }
    const link = replyTo ? t("noLink.short", { kind, contact: replyTo }) : ownPageMark(id)
    const values = {
      name,
      event: shortTitle,
      title: content.title,
      detail: shortDetail(shortLines(content, gist), t, hasLinks),
      // An approved SMS template is Chinese, whatever language its reader has chosen.
      ...(at && { date: shortDay(at, zone, officeLocale()), time: timeOf(at, zone) }),
      ...(where && { place: where }),
    }
    const template = settings.notices.shortTexts[`${kind} ${locale}`] || t(`short.${kind}`)
    const text = shortText(template, { ...values, when: at && dayAndTime(at, zone, locale), where, link })
    return { ...mail, phone, quiet, values, shortKind: kind, short: text, derived }
  }
}
