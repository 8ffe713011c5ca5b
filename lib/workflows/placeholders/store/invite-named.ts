import type { MailContent } from "@/lib/core/branding/schema/mail"
import { routedPeople } from "@/lib/core/channels/queries"
import type { Writing } from "@/lib/core/contracts/change"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { loadClosing } from "@/lib/core/notices/queries/mail-writer"
import { wordedMail } from "@/lib/core/notices/rules/compose"
import { enqueue } from "@/lib/core/notices/store/outbox"
import { officeLocale } from "@/lib/kernel/office-profile"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { latestPublished } from "@/lib/session/itineraries/queries/versions"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import { loadComingStart } from "@/lib/workflows/publishing/queries/event-start"
import { noticeSenderOf } from "@/lib/workflows/publishing/queries/notice-sender"
import { noticeWording } from "@/lib/workflows/publishing/queries/wording"
import { datesLine, firstBody, firstMeetingLines, nextEntry } from "@/lib/workflows/publishing/rules/first-mail"
import { meetingNoticeWords } from "@/lib/workflows/publishing/rules/meeting-notice"
import type { Naming } from "./write-names"

/**
 * Mails the notice to the address that a unit gave for somebody whom the directory knows without one. A link must not change the
 * directory, because that person's later mails and personal links would follow. So the address is used once, for a mail without a link.
 */
export async function inviteAtGivenAddresses({ tx, event, now }: Writing, names: readonly Naming[]): Promise<void> {
  const addresses = new Map(names.map(({ id, person }) => [id, person?.email ?? ""]))
  const { people } = await routedPeople(tx, event.id, [...addresses.keys()])
  const unreached = people.filter(({ id, email }) => email === "" && addresses.get(id))
  const plan = unreached.length > 0 ? (await latestPublished(tx, event.id))?.snapshot : null
  if (!plan) return
  const locale = officeLocale()
  const t = wordsFor(locale, "notices")
  const sender = await noticeSenderOf(tx, event)
  const closing = await loadClosing(tx, event, locale)
  const start = await loadComingStart({ tx, event, plan, now })
  const schedules = itinerariesOf(plan, new Set(unreached.map(({ id }) => id)))
  const linesOf = (id: string): string[] => {
    const [next, first] = [now, new Date(0)].map((from) => nextEntry(schedules.get(id) ?? [], from))
    return [
      datesLine(event, locale, t),
      ...(next ? firstMeetingLines(next, next !== first, event.zone, locale, t) : []),
    ]
  }
  const wordsOf = (id: string): Pick<MailContent, "body" | "lines" | "closing"> =>
    isSmallMeeting(event)
      ? { body: meetingNoticeWords("invited", { before: null, after: plan }, sender, noticeWording(locale), id).body }
      : { body: firstBody(plan, start, locale, t), lines: linesOf(id), closing }
  const subject = t("invitation.invited", { title: event.title })
  const mails = unreached.map(({ id, name }) => ({
    kind: "unit",
    dedupeKey: `unit:${newId()}`,
    payload: {
      eventId: event.id,
      name,
      to: addresses.get(id) ?? "",
      ...wordedMail(subject, { locale, title: plan.event.title, ...wordsOf(id) }),
    },
  }))
  await enqueue(tx, mails, now)
}
