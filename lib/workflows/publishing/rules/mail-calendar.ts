import type { Translator } from "next-intl"
import { dayLines } from "@/lib/core/branding/rules/mail-text"
import type { MailEntry, MailRow } from "@/lib/core/branding/schema/mail"
import { entryUid } from "@/lib/core/meetings/rules/exchange/own-feed"
import { fromMinutes } from "@/lib/kernel/interval"
import type { Locale } from "@/lib/kernel/locale"
import { Recent } from "@/lib/kernel/recent"
import { dayOf, periodLabel } from "@/lib/kernel/zoned"
import { seatWords } from "@/lib/session/itineraries/rules/change-words"
import { joinText } from "@/lib/session/itineraries/rules/online"
import type { ItineraryEntry, PlanSnapshot } from "@/lib/session/itineraries/schema"
import { type CalendarSpan, hoursOf, spanFinder } from "./calendar-spans"
import { attendedEntries, memoizeWording, remarksOf } from "./essentials"

type Wording = { readonly locale: Locale; readonly t: Translator<"notices">; readonly changes: Translator<"changes"> }
type Reading = { readonly plan: PlanSnapshot; readonly now: Date }
type Sessions = readonly ItineraryEntry[]

/** How the mail around the file words a list of sessions, and the place of the first one. */
type MailParts = {
  readonly wordRows: (sessions: Sessions) => MailRow[]
  readonly whereFirst: (sessions: Sessions) => string
}

/** Thousands share each session, and finding a day in a zone is slow. */
function dayFinder({ event }: PlanSnapshot): (session: ItineraryEntry) => string {
  const days = new Recent<string>(1000)
  return ({ startsAt }) => days.get(startsAt) ?? days.set(startsAt, dayOf(new Date(startsAt), event.zone))
}

/** Words people's calendar files. Each assigned session is an entry. Open sessions share the entries between those, or they would flood the calendar. */
export function calendarWriter(
  { plan, now }: Reading,
  { wordRows, whereFirst }: MailParts,
  { locale, t, changes }: Wording,
): (participationId: string, entries: Sessions) => MailEntry[] {
  const { title, zone } = plan.event
  const spansOf = spanFinder(dayFinder(plan), now)
  const linesOf = (sessions: Sessions): string[] => dayLines({ label: "", rows: wordRows(sessions) })
  type EntryWords = Pick<MailEntry, "title" | "place" | "text">
  const wordOpen = memoizeWording((sessions): EntryWords => {
    const first = sessions[0] as ItineraryEntry
    const isInOneRoom = sessions.every(({ room }) => room === first.room)
    const place = whereFirst(isInOneRoom ? sessions : [{ ...first, room: "" }, ...sessions])
    return { title, place, text: linesOf(sessions).join("\n") }
  })
  function wordAssigned({ from, to, sessions }: CalendarSpan): EntryWords {
    const [session, ...hidden] = sessions as [ItineraryEntry, ...ItineraryEntry[]]
    const hours = hoursOf(session)
    const isWhole = plan.meetings.length === 1
    const lines = [
      !isWhole && title,
      (hours.from !== from || hours.to !== to) &&
        periodLabel(fromMinutes(hours.from), fromMinutes(hours.to), zone, locale),
      session.role !== "ATTEND" && t("mail.role", { role: session.role }),
      joinText(session, changes),
      session.floor,
      session.seat && t("meeting.seat", { seat: seatWords(session.seat, changes) }),
      ...remarksOf(session, t),
      ...linesOf(hidden),
    ]
    return {
      title: isWhole ? title : session.title,
      place: whereFirst([session]),
      text: lines.filter(Boolean).join("\n"),
    }
  }
  return (participationId, entries) =>
    spansOf(attendedEntries(entries)).map((span) => ({
      uid: entryUid(participationId, span.key),
      start: fromMinutes(span.from).toISOString(),
      end: fromMinutes(span.to).toISOString(),
      ...(span.sessions[0]?.open ? wordOpen(span.sessions) : wordAssigned(span)),
    }))
}

/** Words the cancellation of each coming entry that a file made from somebody's `former` schedule had. */
export function cancellationWriter({ plan, now }: Reading): (participationId: string, former: Sessions) => MailEntry[] {
  const spansOf = spanFinder(dayFinder(plan), now)
  return (participationId, former) =>
    spansOf(attendedEntries(former)).map(({ key, from, sessions: [first] }) => {
      const start = fromMinutes(from).toISOString()
      const title = first && !first.open ? first.title : plan.event.title
      return { uid: entryUid(participationId, key), start, end: start, title, place: "", text: "", cancelled: true }
    })
}
