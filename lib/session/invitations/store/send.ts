import { randomUUID } from "node:crypto"
import { delegateLanguages } from "@/lib/core/accounts/store/language"
import { writeAudit } from "@/lib/core/audit/store"
import { loadBranding } from "@/lib/core/branding/queries"
import { routedPeople } from "@/lib/core/channels/queries"
import { hasGuestList } from "@/lib/core/events/rules/assembly"
import { type EventHead, isSmallMeeting } from "@/lib/core/events/schema"
import { lockForDay } from "@/lib/core/events/store/lock"
import { loadDeclinedParties, loadPartyContacts } from "@/lib/core/guest-list/queries/party"
import { declinedPartyLines } from "@/lib/core/guest-list/rules/party-lines"
import { entryUid, feedUid } from "@/lib/core/meetings/rules/exchange/own-feed"
import { maySendNotices } from "@/lib/core/notices/policy"
import { pageButton } from "@/lib/core/notices/rules/compose"
import { enqueue } from "@/lib/core/notices/store/outbox"
import { roundStart } from "@/lib/core/notices/store/tell-people"
import type { Prisma } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { withoutJoinDetails } from "@/lib/kernel/joining/details"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept } from "@/lib/kernel/outcome"
import { pick } from "@/lib/kernel/pick"
import { Recent } from "@/lib/kernel/recent"
import { dayAndTime } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { inTransaction } from "@/lib/platform/db"
import { inChunks } from "@/lib/platform/in-chunks"
import { perLanguage, wordsFor } from "@/lib/platform/messages"
import { newId } from "@/lib/platform/new-id"
import { entryWords } from "@/lib/session/itineraries/queries/calendar-words"
import { loadSchedules } from "@/lib/session/itineraries/queries/schedules"
import type { ItineraryEntry } from "@/lib/session/itineraries/schema"
import { personalEntry, withEventAddress } from "@/lib/session/itineraries/templates/calendar"
import { loadSeriesIds } from "@/lib/session/series/queries/series"
import { loadOrganizer } from "../queries/organizer"
import { type InvitationState, invitationWords, nameWithEvent, nextInvitation } from "../rules"
import { inviteToSeries } from "./series"
import { listNoticeReaders } from "./waiting-entries"

const NEVER_SENT: InvitationState = { sequence: 0, rewordings: 0, cancelled: true, timing: "", wording: "" }

/** `isFirst`: no earlier version had the person. */
type Part = readonly [participationId: string, entries: readonly ItineraryEntry[], isFirst?: boolean]

const hasOneMeeting = (entries: readonly ItineraryEntry[]): boolean => {
  const first = entries.findIndex(({ cancelled }) => !cancelled)
  return first >= 0 && first === entries.findLastIndex(({ cancelled }) => !cancelled)
}

/**
 * Those whose notice may take a new invitation. Anybody who has been sent their schedule before may have it from a calendar
 * file, beside which an invitation would stand as a second entry. The mails of a single meeting have no such file.
 */
async function listInvitableReaders(tx: Tx, event: EventHead, parts: readonly Part[], now: Date): Promise<string[]> {
  if (!event.settings.notices.entryInNotice || parts.length === 0) return []
  const askedIds = new Set(parts.map(([id]) => id))
  const readerIds = (await listNoticeReaders(tx, event.id, now)).filter((id) => askedIds.has(id))
  if (isSmallMeeting(event)) return readerIds
  const firstIds = new Set(parts.filter(([, , isFirst]) => isFirst).map(([id]) => id))
  const registered = await tx.personalLink.findMany({
    where: { participation: { eventId: event.id }, seenVersion: { gt: 0 } },
    select: { participationId: true },
  })
  for (const { participationId } of registered) firstIds.delete(participationId)
  return readerIds.filter((id) => firstIds.has(id))
}

/**
 * Brings these people's calendars up to their schedules by mail (iMIP), for meetings that are not over. Only those who take mail
 * get any. New ones go out if the event asks for them, or in a first notice about that meeting alone. Those that were sent are always kept
 * up to date. Returns the number of mails.
 */
export async function inviteByMail(tx: Tx, event: EventHead, all: readonly Part[], now: Date): Promise<number> {
  const { id: eventId, zone } = event
  const seriesId = isSmallMeeting(event) && (await loadSeriesIds(tx, [eventId])).get(eventId)
  if (seriesId) {
    inviteToSeries(tx, event, seriesId, now)
    return 0
  }
  const { invitations, alarmMinutes } = event.settings.notices
  const [stored] = await tx.$queryRaw<
    { rows: Prisma.InvitationModel[] | null }[]
  >`SELECT json_agg(one) AS rows FROM "Invitation" one WHERE "eventId" = ${eventId} AND "participationId" = ANY(${all.map(([id]) => id)})`
  const ofOneMeeting = all.filter(([, entries]) => hasOneMeeting(entries))
  const notified = new Set(await listInvitableReaders(tx, event, ofOneMeeting, now))
  const invited = new Set(stored?.rows?.map(({ participationId }) => participationId))
  const parts = all.filter(([id]) => invitations || notified.has(id) || invited.has(id))
  if (parts.length === 0) return 0
  const ids = parts.map(([id]) => id)
  const known = new Map(stored?.rows?.map((row) => [row.participationId + row.meetingId, row]))
  const { open, people } = await routedPeople(tx, eventId, ids)
  const listedNow = new Map(people.map((person) => [person.id, person]))
  const contacts = hasGuestList(event) && invitations ? await loadPartyContacts(tx, eventId) : undefined
  const offIds = parts.filter(([, entries]) => entries.some(({ away, removed }) => away || removed)).map(([id]) => id)
  const parties = hasGuestList(event) && offIds.length > 0 ? await loadDeclinedParties(tx, offIds) : undefined
  const organizerFor = await loadOrganizer(tx, event, open)
  const { address } = await loadBranding(event, tx)
  const languageOfPerson = await delegateLanguages(tx, eventId)
  const wording = perLanguage((locale) => ({
    t: wordsFor(locale, "notices"),
    words: entryWords(locale),
    times: new Recent<string>(1000),
  }))
  const nextTryAt = roundStart(all.length, now)
  const round = `calendar:${newId()}`
  const rows: Prisma.InvitationModel[] = []
  const invite = ([participationId, entries]: Part) => {
    const person = listedNow.get(participationId)
    if (person && (person.isPlaceholder || !person.route.includes("mail"))) return []
    const locale = languageOfPerson(participationId)
    const { t, words, times } = wording(locale)
    const fitsNotice = notified.has(participationId) && open.has("mail")
    return withEventAddress(entries, address).flatMap((scheduled) => {
      // A new chair is no news to the others, so a mailed entry names none that could go out of date.
      const entry = { ...scheduled, chairText: "" }
      const before = known.get(participationId + entry.meetingId)
      const email = person?.email ?? before?.email
      const state =
        ((invitations && !contacts?.has(participationId)) || fitsNotice || before) &&
        new Date(entry.endsAt) > now &&
        nextInvitation(before, entry)
      if (!state || !email) return []
      const id = before?.id ?? randomUUID()
      rows.push({ ...state, id, eventId, participationId, meetingId: entry.meetingId, email })
      const line = personalEntry(participationId, state.cancelled ? withoutJoinDetails(entry) : entry, now, words)
      const time = times.get(entry.startsAt) ?? times.set(entry.startsAt, dayAndTime(line.start, zone, locale))
      const name = person?.name ?? ""
      const party = (state.cancelled && parties?.get(participationId)) || []
      // Several people may read one address.
      const whose = state.cancelled &&
        name !== "" && {
          greeting: t("mail.greeting", { name }),
          lines: declinedPartyLines(name, party, { t: wordsFor(locale, "guestList"), locale }),
        }
      const mail = invitationWords(
        entry,
        before,
        [time, entry.remote ? words.online : line.place, line.text],
        { locale, title: event.shortTitle, button: pageButton("calendar", participationId, false, t), ...whose },
        t,
      )
      const payload = {
        eventId,
        name,
        ...mail,
        to: email,
        pageOf: participationId,
        calendarBefore: before
          ? pick(before, ["sequence", "rewordings", "cancelled", "timing", "wording"])
          : NEVER_SENT,
        calendar: {
          ...pick(line, ["place", "text"]),
          cancelled: state.cancelled,
          uid: feedUid(id),
          fileUid: entryUid(participationId, entry.meetingId),
          sequence: state.sequence,
          title: hasGuestList(event) && !invitations ? nameWithEvent(event.shortTitle, entry.title) : entry.title,
          stamp: now.getTime(),
          start: line.start.getTime(),
          end: line.end.getTime(),
          zone,
          alarmMinutes,
          organizer: organizerFor(email),
          attendee: { name, email },
          asksReply: open.has("mailbox"),
        },
      }
      return { kind: "calendar", round, orderKey: id, dedupeKey: `${round}:${id}`, nextTryAt, payload }
    })
  }
  const mails = await inChunks(parts, invite, (some) => enqueue(tx, some, now))
  await tx.$executeRaw`
    INSERT INTO "Invitation" SELECT * FROM json_populate_recordset(NULL::"Invitation", ${JSON.stringify(rows)}::json) ON CONFLICT (id) DO UPDATE
    SET (email, sequence, rewordings, cancelled, timing, wording) =
      (excluded.email, excluded.sequence, excluded.rewordings, excluded.cancelled, excluded.timing, excluded.wording)`
  return mails
}

/** The same for everybody of the published version: for an event that asks for invitations after it has published. */
export const inviteEverybody = (actor: Actor, { eventId }: { eventId: string }, now: Date) =>
  inTransaction<Outcome<number>>(async (tx) => {
    const access = await lockForDay(tx, actor, eventId, maySendNotices)
    if (!access.ok) return access
    const { event } = access.value
    const places = await tx.participation.findMany({ where: { eventId }, select: { id: true } })
    const schedules = await loadSchedules(
      tx,
      places.map(({ id }) => id),
    )
    const mails = await inviteByMail(
      tx,
      event,
      Array.from(schedules, ([id, { entries }]) => [id, entries]),
      now,
    )
    await writeAudit(tx, actor, {
      eventId,
      action: "mail.send",
      subject: { kind: "event", id: eventId, title: event.title },
      after: { mails },
    })
    return accept(mails)
  })
