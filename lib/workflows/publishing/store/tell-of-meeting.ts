import type { Writing } from "@/lib/core/contracts/change"
import { createNotice, type NoticeCopy } from "@/lib/core/notices/store/create"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import { publishedCalls } from "@/lib/session/itineraries/rules/calls"
import { changeKey, changeWords } from "@/lib/session/itineraries/rules/change-words"
import { firstLinesOf, isInFirstLines } from "../queries/first-lines"
import { noticeSenderOf } from "../queries/notice-sender"
import {
  isBeyondOpening,
  meetingNoticeWords,
  NOTICE_OCCASIONS,
  type NoticeOccasion,
  occasionsOf,
  placeIn,
} from "../rules/meeting-notice"
import type { Publishing } from "./tell-of-session"

/**
 * Tells the people of a small meeting about a version: one notice for each occasion, which speaks of the meeting and not of a version.
 * Its text is the same for all, and what is personal stands in the lines. Returns the number of messages.
 */
export async function tellOfMeeting({ tx, actor, event, now }: Writing, publishing: Publishing): Promise<number> {
  const { versionId, answerBy, addressees, parts, before, after: plan } = publishing
  const [meeting] = plan.meetings
  const occasions = occasionsOf(before, plan, publishing.changes)
  const away = new Set(meeting?.away?.map(({ participationId }) => participationId))
  const sender = await noticeSenderOf(tx, event)
  const tell = async (occasion: NoticeOccasion, ids: readonly string[]): Promise<number> => {
    const common = perLanguage((locale) =>
      meetingNoticeWords(occasion, publishing, sender, { locale, t: wordsFor(locale, "notices") }),
    )
    const firstLines = occasion === "invited" ? await firstLinesOf({ tx, event, plan, now }) : null
    const isChange = occasion === "changed" || occasion === "informed"
    const first = occasion === "changed" && {
      words: meetingNoticeWords("invited", publishing, sender, {
        locale: officeLocale(),
        t: wordsFor(officeLocale(), "notices"),
      }),
      linesOf: await firstLinesOf({ tx, event, plan, now }),
    }
    const copies = ids.map((participationId): NoticeCopy => {
      const changes = addressees.get(participationId) ?? []
      const entries = parts.get(participationId)?.entries ?? []
      const own = changes
        .filter((change) => (isChange ? isBeyondOpening(change) : change.code === "late_change"))
        .filter((change) => !(firstLines && isInFirstLines(change)))
      const call = (locale: Locale) => meeting && publishedCalls(meeting, event.zone, locale).get(participationId)
      return {
        participationId,
        changes: [...changes],
        personal: (locale) =>
          occasion === "invited" && call(locale)
            ? meetingNoticeWords(
                occasion,
                publishing,
                sender,
                { locale, t: wordsFor(locale, "notices") },
                participationId,
              )
            : undefined,
        afresh:
          first && !away.has(participationId)
            ? { ...first.words, lines: first.linesOf(participationId, entries, officeLocale()).map(({ text }) => text) }
            : undefined,
        about: firstLines ? [] : own.map(changeKey),
        audience: firstLines ? [] : own.map(({ code }) => (code === "late_change" ? "own" : undefined)),
        lines: (locale) => [
          ...(firstLines?.(participationId, entries, locale) ?? []).map(({ text }) => text),
          ...own.map((change) => changeWords(change, wordsFor(locale, "changes"), event.zone, locale)),
        ],
        short: (locale) =>
          occasion === "invited" && meeting?.startsAt
            ? {
                kind: "plan",
                at: new Date(call(locale)?.startsAt ?? meeting.startsAt),
                where: placeIn(plan, meeting),
                gist: call(locale)?.text ?? wordsFor(locale, "notices")("meeting.onTime"),
              }
            : {
                kind: "change",
                gist: [common(locale).body.split("\n")[0], occasion === "changed" && call(locale)?.text]
                  .filter(Boolean)
                  .join(" "),
              },
      }
    })
    const wantsAnswer = occasion === "invited" || occasion === "changed"
    // Whoever stays away has nothing to do, unless the meeting moves.
    const isMoved = ids.some((id) => addressees.get(id)?.some(({ code }) => code === "time_changed"))
    const urgent = publishing.urgent && (occasion !== "away" || isMoved)
    const about = { kind: "PUBLISHED", meetingId: null, asksAbout: "EVENT", wantsAnswer } as const
    return (await createNotice(tx, actor, { ...about, event, versionId, words: common, answerBy, now, urgent }, copies))
      .mails
  }
  let mails = 0
  for (const occasion of NOTICE_OCCASIONS) {
    const ids = [...addressees.keys()].filter((id) => occasions.get(id) === occasion)
    if (ids.length > 0) mails += await tell(occasion, ids)
  }
  return mails
}
