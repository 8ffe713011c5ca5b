import { delegateLanguages } from "@/lib/core/accounts/store/language"
import { loadBranding } from "@/lib/core/branding/queries"
import { routedPeople } from "@/lib/core/channels/queries"
import type { EventHead } from "@/lib/core/events/schema"
import { feedUid } from "@/lib/core/meetings/rules/exchange/own-feed"
import { pageButton, wordedMail } from "@/lib/core/notices/rules/compose"
import { enqueue, type OutgoingMail } from "@/lib/core/notices/store/outbox"
import { roundStart } from "@/lib/core/notices/store/tell-people"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { groupedBy } from "@/lib/kernel/grouped"
import type { Locale } from "@/lib/kernel/locale"
import { accept } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { dayAndTime } from "@/lib/kernel/zoned"
import { beforeCommit, type Tx } from "@/lib/platform/db"
import { defineZone } from "@/lib/platform/ics-zone"
import { wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { personalEntry, withEventAddress } from "@/lib/session/itineraries/templates/calendar"
import { type CalendarDate, seriesEntry } from "@/lib/session/series/rules/calendar"
import { loadOrganizer } from "../queries/organizer"
import { loadSeriesLines, type SeriesLine } from "../queries/series-lines"
import { isOff } from "../rules"
import { dropSeriesEntries, settleEntries } from "./waiting-entries"

/** Seats and chairs differ from date to date, and would make each an exception. */
function calendarDate(line: SeriesLine, locale: Locale, now: Date): CalendarDate {
  const plain = { ...line.entry, seat: null, chairText: "" }
  const { start, end, place, text } = personalEntry(line.participationId, plain, now, entryWords(locale))
  const entry = { start: start.getTime(), end: end.getTime(), title: plain.title, place, text }
  return { ...pick(line, ["startsLocal", "minutes"]), entry }
}

/** Sends each person the whole series as one entry, if it differs from what their calendar has. */
async function updateCalendars(tx: Tx, event: EventHead, seriesId: string, now: Date): Promise<void> {
  const { zone, settings } = event
  const { invitations, entryInNotice, alarmMinutes } = settings.notices
  const sent = new Map((await tx.seriesInvitation.findMany({ where: { seriesId } })).map((row) => [row.personId, row]))
  if (!invitations && !entryInNotice && sent.size === 0) return
  const { address } = await loadBranding(event, tx)
  const published = (await loadSeriesLines(tx, seriesId, null, now)).flatMap((line) =>
    withEventAddress([line.entry], address).map((entry) => ({ ...line, entry })),
  )
  const readers = [...groupedBy(published, ({ personId }) => personId).values()].flatMap((lines) => {
    const lead = lines.find(({ hasNotice }) => hasNotice) ?? lines.find(({ entry }) => new Date(entry.endsAt) > now)
    return lead && (lead.hasNotice || invitations || sent.has(lead.personId)) ? { lead, lines } : []
  })
  const round = `calendar:${newId()}`
  const mails: OutgoingMail[] = []
  const entries = new Map<string, ReturnType<typeof seriesEntry>>()
  for (const [eventId, some] of groupedBy(readers, ({ lead }) => lead.eventId)) {
    const { open, people } = await routedPeople(
      tx,
      eventId,
      some.map(({ lead }) => lead.participationId),
    )
    const organizerFor = await loadOrganizer(tx, { ...event, id: eventId }, open)
    const languageOf = await delegateLanguages(tx, eventId)
    for (const { lead, lines } of some) {
      const { personId, participationId } = lead
      const { name = "", email, route, isPlaceholder } = people.find(({ id }) => id === participationId) ?? {}
      if (!email || isPlaceholder || !route?.includes("mail") || !open.has("mail")) continue
      const locale = languageOf(participationId)
      const dates = lines.filter(({ entry }) => !isOff(entry)).map((line) => calendarDate(line, locale, now))
      const before = sent.get(personId)
      const digest = dates.length > 0 ? fingerprint(JSON.stringify(dates)) : ""
      if (digest === (before?.digest ?? "")) continue
      const own = calendarDate(lead, locale, now).entry
      const entry = entries.get(digest) ?? (digest ? seriesEntry(dates, lead.rule, defineZone(zone)) : own)
      if (digest) entries.set(digest, entry)
      const state = { sequence: (before?.sequence ?? -1) + 1, digest }
      const id = before?.id ?? newId()
      await tx.seriesInvitation.upsert({ where: { id }, create: { id, seriesId, personId, ...state }, update: state })
      const t = wordsFor(locale, "notices")
      const subject = t(`invitation.${!digest ? "withdrawn" : before?.digest ? "updated" : "invited"}`, entry)
      const next = lead.hasNotice
        ? !isOff(lead.entry) && own
        : dates.find((date) => date.entry.end > now.getTime())?.entry
      const summary = next ? [dayAndTime(new Date(next.start), zone, locale), next.place].filter(Boolean) : []
      const button = pageButton("calendar", participationId, false, t)
      const mail = wordedMail(subject, { locale, title: entry.title, heading: subject, body: "", summary, button })
      const attendee = { name, email }
      const organizer = organizerFor(email)
      const head = { uid: feedUid(id), sequence: state.sequence, stamp: now.getTime(), asksReply: open.has("mailbox") }
      const calendar = { ...entry, ...head, cancelled: !digest, zone, alarmMinutes, organizer, attendee }
      const payload = { ...mail, eventId, name, to: email, pageOf: participationId, calendar }
      mails.push({ kind: "calendar", round, orderKey: id, dedupeKey: `${round}:${id}`, payload })
    }
  }
  await dropSeriesEntries(
    tx,
    mails.flatMap(({ orderKey }) => orderKey ?? []),
    now,
  )
  const nextTryAt = roundStart(mails.length, now)
  await enqueue(
    tx,
    mails.map((mail) => ({ ...mail, nextTryAt })),
    now,
  )
  // The sender may take a notice before it has looked for entries to put into it.
  for (const id of new Set(readers.map(({ lead }) => lead.eventId))) await settleEntries(tx, { ...event, id }, now)
}

const due = new WeakMap<Tx, Set<string>>()

/** Brings the calendars of a series up to date once, after all that this transaction publishes. */
export function inviteToSeries(tx: Tx, event: EventHead, seriesId: string, now: Date): void {
  const waiting = due.get(tx) ?? new Set<string>()
  if (waiting.has(seriesId)) return
  due.set(tx, waiting.add(seriesId))
  beforeCommit(tx, async () => {
    waiting.delete(seriesId)
    await updateCalendars(tx, event, seriesId, now)
    return accept(null)
  })
}
