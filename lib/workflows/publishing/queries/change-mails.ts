import type { MailWords } from "@/lib/core/notices/rules/compose"
import type { Locale } from "@/lib/kernel/locale"
import { oncePer } from "@/lib/kernel/recent"
import { wordsFor } from "@/lib/platform/messages"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import type { Change, PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { NewsLine } from "../schema/news"
import { loadMailSchedules } from "./schedule-words"

/** `heardPlans`: the plans from which the reader's calendar may have entries. */
type ChangeMails = (
  id: string,
  changes: readonly Change[],
  lines: readonly NewsLine[],
  locale: Locale,
  heardPlans: readonly PlanSnapshot[],
) => MailWords

/** A calendar entry has no agenda. */
const altersCalendar = (change: Change): boolean => "meetingId" in change && change.code !== "speech_changed"

/** Words the mails about changes of the plan: a heading that says what happened, and a calendar file that replaces the last one. */
export async function loadChangeMails(reading: PublishedReading, ids: readonly string[]): Promise<ChangeMails> {
  const { scheduleOf, replacementFor, entriesOf } = await loadMailSchedules(reading, ids)
  const schedulesIn = oncePer((plan: PlanSnapshot) => itinerariesOf(plan, new Set(ids)))
  return (id, changes, lines, locale, heardPlans) => {
    const t = wordsFor(locale, "notices")
    const heading = lines.length > 1 ? t("mail.changes", { count: lines.length }) : lines[0]?.headline
    const { title, subtitle, calendar } = scheduleOf(id, locale)
    if (!changes.some(altersCalendar)) return { title, subtitle, heading }
    const relocatedIds = changes.flatMap((change) => (change.code === "room_changed" ? change.meetingId : []))
    const addresses = entriesOf(id)
      .filter(({ meetingId, address }) => address && relocatedIds.includes(meetingId))
      .map(({ venue, address }) => t("published.venueAddress", { venue, address }))
    const more = [...new Set(addresses)].join("\n") || undefined
    const heard = calendar ? heardPlans.map((plan) => schedulesIn(plan).get(id) ?? []) : []
    return { title, subtitle, heading, more, calendar: calendar && replacementFor(id, calendar, heard) }
  }
}
