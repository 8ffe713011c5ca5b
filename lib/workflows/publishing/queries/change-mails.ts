import type { MailEntry } from "@/lib/core/branding/schema/mail"
import { entryUid } from "@/lib/core/meetings/rules/exchange/own-feed"
import type { MailWords } from "@/lib/core/notices/rules/compose"
import type { Locale } from "@/lib/kernel/locale"
import { dayOf } from "@/lib/kernel/zoned"
import { wordsFor } from "@/lib/platform/messages"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import type { Change } from "@/lib/session/itineraries/schema"
import type { NewsLine } from "../schema/news"
import { loadMailSchedules } from "./schedule-words"

type ChangeMails = (id: string, changes: readonly Change[], lines: readonly NewsLine[], locale: Locale) => MailWords

/** When the changed meeting was to begin, if the change can alter the reader's calendar. */
function formerStart(change: Change): string | null | undefined {
  if (change.code === "time_changed") return change.beforeStartsAt
  if (change.code === "meeting_cancelled" || change.code === "meeting_removed") return change.startsAt
  return ["meeting_added", "room_changed", "link_changed"].includes(change.code) ? null : undefined
}

/** Words the mails about changes of the plan: a heading that says what happened, and a calendar file that replaces the last one. */
export async function loadChangeMails(reading: PublishedReading, ids: readonly string[]): Promise<ChangeMails> {
  const { scheduleOf, entriesOf, invitedUids } = await loadMailSchedules(reading, ids)
  const { plan, now } = reading
  return (id, changes, lines, locale) => {
    const t = wordsFor(locale, "notices")
    const heading = lines.length > 1 ? t("mail.changes", { count: lines.length }) : lines[0]?.headline
    const { title, subtitle, calendar } = scheduleOf(id, locale)
    const moves = changes.flatMap((change) => {
      const start = formerStart(change)
      return start !== undefined && "meetingId" in change && "title" in change ? { ...change, start } : []
    })
    if (moves.length === 0) return { title, subtitle, heading }
    const entries = new Map(calendar?.map((entry) => [entry.uid, entry]))
    for (const { start, meetingId, title: session } of moves) {
      if (!start || new Date(start) <= now) continue
      // An open session is an entry of its own for somebody who has a part in it.
      const own = entriesOf(id).find((entry) => entry.meetingId === meetingId)
      const isOpen = (own ?? plan.meetings.find((meeting) => meeting.id === meetingId))?.open
      const uid = entryUid(id, isOpen ? dayOf(new Date(start), plan.event.zone) : (meetingId ?? ""))
      const gone: MailEntry = { uid, start, end: start, title: session, place: "", text: "", cancelled: true }
      if (!entries.has(uid) && !invitedUids.has(uid)) entries.set(uid, gone)
    }
    const addresses = entriesOf(id)
      .filter(
        ({ meetingId, address }) =>
          address && moves.some((move) => move.code === "room_changed" && move.meetingId === meetingId),
      )
      .map(({ venue, address }) => t("published.venueAddress", { venue, address }))
    const more = [...new Set(addresses)].join("\n") || undefined
    return { title, subtitle, heading, more, calendar: calendar && [...entries.values()] }
  }
}
