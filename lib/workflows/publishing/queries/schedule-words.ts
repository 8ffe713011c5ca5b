import { loadBranding } from "@/lib/core/branding/queries"
import type { Branding } from "@/lib/core/branding/schema"
import type { MailEntry } from "@/lib/core/branding/schema/mail"
import { isSmallMeeting } from "@/lib/core/events/schema"
import { entryUid } from "@/lib/core/meetings/rules/exchange/own-feed"
import type { ToldWords } from "@/lib/core/notices/schema/words"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Locale } from "@/lib/kernel/locale"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import type { PublishedReading } from "@/lib/session/itineraries/queries/arrangements"
import { itinerariesOf } from "@/lib/session/itineraries/rules/itineraries"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import { cancellationWriter } from "../rules/mail-calendar"
import { type ScheduleWords, scheduleWriter } from "../rules/mail-schedule"

export type MailSchedules = {
  readonly branding: Branding
  readonly entriesOf: (id: string) => ItineraryEntry[]
  /** A calendar file, followed by the cancellations of what only the files of `former` schedules had. */
  readonly replacementFor: (
    id: string,
    calendar: readonly MailEntry[],
    former: readonly ItineraryEntry[][],
  ) => MailEntry[]
  /** `isFirst`: for a first notice. */
  readonly scheduleOf: (id: string, locale: Locale, isFirst?: boolean) => ScheduleWords
}

/** The schedules of these people, which are worked out when the first is asked for. Callers check permissions. */
export async function loadMailSchedules(reading: PublishedReading, ids: readonly string[]): Promise<MailSchedules> {
  const { tx, event, plan, now } = reading
  const branding = await loadBranding(event, tx)
  const hasLinks = (await loadLinkAddress(tx)) !== null
  let itineraries: Map<string, ItineraryEntry[]> | undefined
  const entriesOf = (id: string): ItineraryEntry[] => {
    itineraries ??= itinerariesOf(plan, new Set(ids))
    return itineraries.get(id) ?? []
  }
  const writer = perLanguage((locale) =>
    scheduleWriter({ plan, now, hasLinks }, branding, {
      locale,
      t: wordsFor(locale, "notices"),
      changes: wordsFor(locale, "changes"),
    }),
  )
  const hasFiles = !event.settings.notices.invitations && !isSmallMeeting(event)
  const invited = hasFiles
    ? await tx.$queryRaw<{ participationId: string; meetingId: string }[]>`
        SELECT "participationId", "meetingId" FROM "Invitation" WHERE "eventId" = ${event.id} AND "participationId" = ANY(${[...ids]})`
    : []
  // No file may have these, because an invitation keeps that session up to date.
  const invitedUids = new Set(invited.map(({ participationId, meetingId }) => entryUid(participationId, meetingId)))
  const scheduleOf: MailSchedules["scheduleOf"] = (id, locale, isFirst) => {
    const entries = entriesOf(id)
    const words = writer(locale)(id, entries)
    if (!hasFiles) return { ...words, calendar: undefined }
    // A first notice of one session keeps its file until the invitation has found room in it.
    if (isFirst && entries.length === 1) return words
    return { ...words, calendar: words.calendar?.filter(({ uid }) => !invitedUids.has(uid)) }
  }
  const cancellationsOf = cancellationWriter(reading)
  const replacementFor: MailSchedules["replacementFor"] = (id, calendar, former) => {
    const file = new Map(calendar.map((entry) => [entry.uid, entry]))
    for (const gone of former.flatMap((entries) => cancellationsOf(id, entries)))
      if (!file.has(gone.uid) && !invitedUids.has(gone.uid)) file.set(gone.uid, gone)
    return [...file.values()]
  }
  return { branding, entriesOf, scheduleOf, replacementFor }
}

/** For any message to these people: its mail then has their coming sessions and a calendar file. Callers check permissions. */
export async function loadScheduleWords(
  reading: PublishedReading,
  ids: readonly string[],
): Promise<(id: string, locale: Locale) => Required<Pick<ToldWords, "mail">>> {
  const { scheduleOf } = await loadMailSchedules(reading, ids)
  return (id, locale) => ({ mail: () => scheduleOf(id, locale) })
}
