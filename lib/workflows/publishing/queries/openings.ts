import { eventTraits, hasGuestList } from "@/lib/core/events/rules/assembly"
import { loadReplies } from "@/lib/core/guest-list/queries/attendees"
import { loadInvitedIds } from "@/lib/core/guest-list/queries/form"
import { loadReplyForm } from "@/lib/core/guest-list/queries/questions"
import { loadWaitedFor } from "@/lib/core/guest-list/queries/waited-for"
import { takesAnswers } from "@/lib/core/guest-list/rules/form"
import { dayText } from "@/lib/core/guest-list/rules/words"
import { replyDeadlineIn } from "@/lib/core/meetings/rules/note-times"
import { loadNameRequests, type NameRequests } from "@/lib/core/notices/queries/name-requests"
import type { MailWords } from "@/lib/core/notices/rules/compose"
import { isPlaceholder } from "@/lib/core/people/rules/entry-kind"
import type { Locale } from "@/lib/kernel/locale"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import { isRemoteIn, placeWords } from "@/lib/session/itineraries/rules/online"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import { loadSeriesLines } from "@/lib/session/series/queries/overview"
import { attendedEntries } from "../rules/essentials"
import { datesLine, firstBody, firstMeetingLines, nextEntry, startParts } from "../rules/first-mail"
import { invitationWords, withOpening } from "../rules/invitation"
import { findOwnCall, hasSameHours, meetingNoticeWords, type NoticeOccasion, placeFor } from "../rules/meeting-notice"
import type { Opening, Overview } from "../schema/news"
import { loadComingStart } from "./event-start"
import { type FirstLines, firstLinesOf } from "./first-lines"
import { noticeSenderOf } from "./notice-sender"
import { loadMailSchedules, type MailSchedules } from "./schedule-words"
import { noticeWording } from "./wording"

type OwnParts = MailSchedules & {
  readonly firstLines: FirstLines | null
  readonly requestTo: NameRequests
}

/** What is personal in the first notices of these people. */
async function loadOwnParts(reading: PublishedReading, ids: readonly string[]): Promise<OwnParts> {
  const requestTo = await loadNameRequests(reading.tx, reading.event.id)
  const schedules = await loadMailSchedules(reading, ids)
  const firstLines = ids.length > 0 ? await firstLinesOf(reading, schedules.entriesOf) : null
  return { ...schedules, requestTo, firstLines }
}

/** Words the first notices of these people of a session. `isLate`: they were added after the first version. Callers check permissions. */
export async function loadSessionOpenings(
  reading: PublishedReading,
  ids: readonly string[],
): Promise<{ openingFor: (id: string, isLate: boolean, locale: Locale) => Opening; rolesOf: FirstLines["rolesOf"] }> {
  const { event, plan, now } = reading
  const { branding, entriesOf, scheduleOf, firstLines, requestTo } = await loadOwnParts(reading, ids)
  const unitIds = new Set(plan.people.filter(isPlaceholder).map(({ id }) => id))
  const replies = await loadReplies(reading.tx, event, ids)
  const waitedFor = hasGuestList(event) ? await loadWaitedFor(reading.tx, event.id) : null
  const form = hasGuestList(event) ? await loadReplyForm(reading.tx, event.id) : null
  const invitedIds = hasGuestList(event) ? await loadInvitedIds(reading.tx, ids) : null
  const lastDay = form && takesAnswers(form, event, now) ? form.lastDay : ""
  const start = await loadComingStart(reading)
  const startIds = new Set([...start.registrations, start.opening].map((meeting) => meeting?.id))
  const forAll = perLanguage((locale) => ({ overview: firstLines?.overviewOf(locale) }))
  const common = perLanguage((locale) => {
    const t = wordsFor(locale, "notices")
    const overview = (readerIds?: readonly string[]): Overview => {
      const found = readerIds ? firstLines?.overviewOf(locale, readerIds) : forAll(locale).overview
      return {
        lines: found?.lines ?? [],
        leftFor: (id) => [...(found?.leftFor(id) ?? []), requestTo(id, locale)?.request ?? ""].filter(Boolean),
      }
    }
    const dates = datesLine(event, locale, t)
    const body = firstBody(plan, start, locale, t)
    return {
      t,
      overview,
      dates,
      restated: withOpening(event, `${body}\n${dates}`),
      first: { title: t("published.title", { numbered: "no", number: 1 }), body },
      startLines: startParts(plan, start, locale, t),
      forComing: { title: t("published.comingTitle"), body: t("published.coming", { event: event.title }) },
      late: { title: t("published.joinedTitle"), body: t("published.joined", { event: event.title }) },
    }
  })
  const openingFor = (id: string, isLate: boolean, locale: Locale): Opening => {
    const { t, dates, first, late, forComing, startLines, restated, overview } = common(locale)
    const { request, wanted } = requestTo(id, locale) ?? {}
    const comes = replies.get(id) === "COMING"
    const { title, body: usual } = comes ? forComing : isLate ? late : first
    const { mailsSchedule } = eventTraits(event)
    const body = (comes || isLate) && !mailsSchedule ? [usual, ...startLines].join("\n") : usual
    const details: Opening["details"] = () => {
      const next = nextEntry(entriesOf(id), now)
      const beginsWithOpen = attendedEntries(entriesOf(id)).some(
        ({ open, startsAt }) => open && startsAt < (next?.startsAt ?? "") && new Date(startsAt) > now,
      )
      const hasEarlier = next !== nextEntry(entriesOf(id), new Date(0))
      const namesNext = next && !mailsSchedule && (isLate || !startIds.has(next.meetingId))
      const essentials = [dates, ...(namesNext ? firstMeetingLines(next, hasEarlier, event.zone, locale, t) : [])]
      const waits = (waitedFor?.get(id) ?? []).map((title) =>
        wordsFor(locale, "guestList")("personLines.waiting", { title }),
      )
      const asks = [
        ...waits,
        ...(lastDay && !replies.has(id)
          ? [wordsFor(locale, "guestList")("invitation.askBy", { day: dayText(lastDay, locale) })]
          : []),
        ...(request ? [request] : []),
      ]
      const lines = [...(firstLines?.linesOf(id, locale) ?? []), ...asks]
      const mail = (): MailWords => {
        const reader = { comes, wasInvited: invitedIds?.has(id) ?? false, body }
        const words = invitationWords({ event, title: plan.event.title, branding }, reader, t)
        // A unit reads the seats of all its places, which no one schedule has.
        if (unitIds.has(id)) return words
        return {
          ...words,
          ...scheduleOf(id, locale, true),
          lines: [...(firstLines?.linesOf(id, locale, true) ?? []), ...asks],
        }
      }
      return {
        essentials,
        mail,
        lines: lines.filter((line) => !essentials.includes(line)),
        short:
          (next?.room || next?.remote) && !beginsWithOpen
            ? {
                kind: "plan",
                at: new Date(next.startsAt),
                where: placeWords(next, wordsFor(locale, "changes")),
                gist: request ?? t(hasEarlier ? "published.next" : "published.begins", { title: next.title }),
              }
            : { kind: "notice", gist: request ?? dates },
      }
    }
    return {
      title,
      body: withOpening(event, body),
      forGroup: isLate ? undefined : restated,
      restated,
      overview,
      hasPersonalPart: firstLines?.hasPersonalPart,
      isFirst: true,
      wantsAnswer: !comes,
      wanted,
      details,
    }
  }
  return { openingFor, rolesOf: (id, locale) => firstLines?.rolesOf(id, locale) ?? [] }
}

/** `before`: the plan that somebody heard of. `isUncertain`: they may have heard of another. */
export type HeardMeeting = { occasion: NoticeOccasion; before: PlanSnapshot | null; isUncertain: boolean }

/** Words the notices of a small meeting. `invitedIds`: those who get their first. Callers check permissions. */
export async function loadMeetingOpenings(
  reading: PublishedReading,
  invitedIds: readonly string[],
): Promise<(id: string, heard: HeardMeeting, locale: Locale) => Opening> {
  const { tx, event, plan } = reading
  const [meeting] = plan.meetings
  const sender = await noticeSenderOf(tx, event)
  const { firstLines, requestTo } = await loadOwnParts(reading, invitedIds)
  const seriesLinesOf = await loadSeriesLines(tx, event)
  const statesDeadline = replyDeadlineIn(meeting?.note ?? "", event.startsOn) !== ""
  return (id, { occasion, before, isUncertain }, locale) => {
    const t = wordsFor(locale, "notices")
    const reader = plan.people.find((person) => person.id === id)
    const later = seriesLinesOf(locale, reader && !reader.forUnit ? reader.personId : undefined)
    const wordsOf = (wordedAs: NoticeOccasion, readerId?: string): { title: string; body: string } =>
      meetingNoticeWords(
        wordedAs,
        { before, after: plan },
        { ...sender, later, listsChanges: true },
        noticeWording(locale),
        readerId,
      )
    const isFirst = occasion === "invited"
    const wantsAnswer = isFirst || occasion === "changed"
    const common = wordsOf(occasion)
    const restate = (words: { body: string }): string => `${t("meeting.restated")}\n${words.body}`
    const restated = wantsAnswer ? restate(isFirst ? common : wordsOf("invited")) : undefined
    const forAll = (isUncertain && restated) || common.body
    const hasOwnWords = [before, plan].some(
      (known) => known && (isRemoteIn(known, known.meetings[0], id) || findOwnCall(known, id)),
    )
    const own = hasOwnWords ? wordsOf(occasion, id) : common
    const body = isUncertain && restated ? (hasOwnWords ? restate(wordsOf("invited", id)) : restated) : own.body
    const call = findOwnCall(plan, id, locale)
    const { request, wanted } = (wantsAnswer && requestTo(id, locale)) || {}
    const gist = [isUncertain ? body.split("\n", 2).join(" ") : body.split("\n")[0], wantsAnswer && call?.text]
      .filter(Boolean)
      .join(" ")
    const details: Opening["details"] = () => ({
      lines: [...(isFirst ? (firstLines?.linesOf(id, locale) ?? []) : []), ...(request ? [request] : [])],
      short:
        isFirst && meeting?.startsAt
          ? {
              kind: "plan",
              at: new Date(call?.startsAt ?? meeting.startsAt),
              where: placeFor(plan, meeting, t, id),
              gist: request ?? call?.text ?? t("meeting.onTime"),
            }
          : { kind: "change", gist: request ?? gist },
    })
    const forGroup = wantsAnswer || occasion === "cancelled" ? forAll : undefined
    const hasPersonalPart = isFirst && firstLines?.hasPersonalPart
    const isSameTime = before !== null && hasSameHours(before, plan, id)
    const keepsAnswer = occasion === "changed" && isSameTime && !isUncertain && !request
    return {
      title: own.title,
      body,
      keepsAnswer,
      hasPersonalPart,
      forGroup,
      restated,
      isFirst,
      wantsAnswer,
      wanted,
      details,
      namesAddressees: true,
      movesOnLeave: occasion === "away" && before !== null && before.meetings[0]?.startsAt !== meeting?.startsAt,
      statesDeadline,
    }
  }
}
