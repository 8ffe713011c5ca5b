import type { ReactNode } from "react"
import { LeaveForm } from "@/components/session/itinerary/leave-form"
import { askedFor, LeaveLine } from "@/components/session/itinerary/leave-line"
import { Hidden, Tick } from "@/components/ui/link-fields"
import { ASSEMBLIES, hasGuestList, takesDeclinesAtOnce } from "@/lib/core/events/rules/assembly"
import { isEventUnderWay } from "@/lib/core/events/rules/under-way"
import { loadOwnGuests, loadOwnParty, mayAnswerForm } from "@/lib/core/guest-list/queries/own"
import { isAskedAbout, shownReply } from "@/lib/core/guest-list/rules/guests"
import type { Attendee } from "@/lib/core/guest-list/schema"
import type { PartyMember } from "@/lib/core/guest-list/schema/own"
import { noticeOf } from "@/lib/core/notices/queries/inbox"
import { needsSubstitutePost } from "@/lib/core/presence/rules/answer"
import { leaveChoices } from "@/lib/core/presence/rules/scope"
import { listed } from "@/lib/kernel/listed"
import type { Locale } from "@/lib/kernel/locale"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import type { RefusedForm } from "../answer-form"
import { gonePage } from "../document"
import { linkPage } from "../frame"
import { LINK, Section } from "../parts"
import { ownWords, resultIn } from "../words"
import { ownEvent } from "./data"
import { datedTitle } from "./series"

type PartyProps = {
  party: readonly PartyMember[]
  guests: readonly Attendee[]
  typed?: RefusedForm["typed"]
  locale: Locale
}

/** Asks which guests still come, and about each partner whom the person answers for. */
function PartyFields({ party, guests, typed, locale }: PartyProps): ReactNode {
  const t = wordsFor(locale, "guestList")
  const asked = guests.filter(isAskedAbout)
  const stays = (guest: Attendee): boolean =>
    typed ? (typed.staying ?? "").includes(guest.id) : shownReply(guest, guests) === "COMING"
  const partners = party.filter(({ isGuest, hasDeclined }) => !isGuest && !hasDeclined)
  const others = partners.filter(({ isAnsweredFor }) => !isAnsweredFor).map(({ name }) => name)
  return (
    <>
      {asked.length > 0 ? (
        <p className="my-2">
          <Hidden values={{ asksGuests: "yes" }} />
          {t("own.guestsFollow")}
        </p>
      ) : null}
      {asked.map((guest) => (
        <Tick key={guest.id} name="staying" value={guest.id} isTicked={stays(guest)}>
          {t("own.guestStays", { name: guest.name })}
        </Tick>
      ))}
      {partners
        .filter(({ isAnsweredFor }) => isAnsweredFor)
        .map(({ id, name }) => (
          <Tick key={id} name="partners" value={id} isTicked={typed?.partners?.includes(id)}>
            {t("own.partner.staysAway", { name })}
          </Tick>
        ))}
      {others.length > 0 ? <p className="my-2">{t("own.partner.others", { names: listed(others, locale) })}</p> : null}
    </>
  )
}

/** The one page for asking leave. `?leave=` names what is chosen at first: a value of the form, or "copy:" and the person's copy. */
export async function leavePage(link: string, search: URLSearchParams, refused?: RefusedForm): Promise<Response> {
  const words = await ownWords()
  const { t, locale } = words
  const now = clock.now()
  const own = await ownEvent(link, locale, now, [])
  if (!own) return gonePage()
  const { delegate, part, leave } = own
  const { zone, settings, title } = part.event
  const meetingDays = own.days.map(({ day, entries }) => ({
    day,
    meetings: entries
      .filter((entry) => own.ahead.includes(entry) && !entry.bar)
      .map((entry) => ({ ...entry, startsAt: new Date(entry.startsAt), endsAt: new Date(entry.endsAt) })),
  }))
  const asked = search.get("leave") ?? ""
  const notice = asked.startsWith("copy:") ? await noticeOf(delegate, asked.slice("copy:".length), locale) : null
  const wanted = notice ? (notice.asksAbout === "EVENT" ? "event" : `meeting:${notice.meetingId}`) : asked
  // Leave from somebody's only meeting is leave from the event, unless a notice asks about the meeting itself.
  const meetings = own.days.flatMap(({ entries }) => entries).filter(({ cancelled }) => !cancelled)
  const only = meetings.length === 1 ? meetings[0] : undefined
  // Days are a part of the reply, where there is a form for that.
  const hasForm = await mayAnswerForm(delegate, part.event, now)
  const days = (only ? [] : leaveChoices(meetingDays, zone, now)).map(({ day, choices }) => ({
    day,
    choices: choices.filter((choice) => !hasForm || choice.part !== "day"),
  }))
  const whole = only && notice?.meetingId === only.meetingId ? wanted : "event"
  const offered = [whole, ...days.flatMap(({ choices }) => choices.map(({ value }) => value))]
  const first = only && notice?.asksAbout !== "MEETING" ? whole : wanted
  const chosen = notice?.asksAbout === "NOTICE" ? undefined : offered.find((value) => value === first)
  const party = hasGuestList(part.event) ? await loadOwnParty(delegate) : []
  const guests = party.some(({ isGuest }) => isGuest) ? await loadOwnGuests(delegate) : []
  return linkPage(
    {
      home: `/p/${link}`,
      title: t("receipt.leave"),
      ...(refused ? { refused: refused.words } : resultIn(search, words)),
    },
    <>
      <p className="m-0 text-ink-2">{notice && !chosen ? notice.title : datedTitle(part, locale, title)}</p>
      {hasForm ? (
        <a href={`/p/${link}/reply`} className={LINK}>
          {wordsFor(locale, "guestList")("own.changeDays")}
        </a>
      ) : null}
      <LeaveForm
        {...{ words, link, zone, days, chosen, whole, only }}
        isUnderWay={isEventUnderWay(part.event, now)}
        typed={refused?.typed ?? {}}
        version={part.version?.number ?? 0}
        rules={settings.attendance}
        represented={part.represented}
        needsPost={needsSubstitutePost(part.event)}
        needsReason={ASSEMBLIES[settings.eventType].needsLeaveReason}
        countsAtOnce={takesDeclinesAtOnce(part.event)}
        asksDetails={ASSEMBLIES[settings.eventType].asksSubstituteDetails}
        party={<PartyFields {...{ party, guests, locale }} typed={refused?.typed} />}
        recipientId={chosen ? undefined : notice?.recipientId}
      />
      {leave.length > 0 ? (
        <Section title={t("leave.asked")}>
          {leave.map((request) => (
            <LeaveLine key={request.id} {...{ words, link }} what={askedFor(words, request, part)} leave={request} />
          ))}
        </Section>
      ) : null}
    </>,
  )
}
