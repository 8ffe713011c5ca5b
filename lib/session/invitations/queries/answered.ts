import { dayOf } from "@/lib/kernel/zoned"
import type { CalendarReply } from "@/lib/platform/channels/incoming"
import type { Tx } from "@/lib/platform/db"
import { layOutSeries } from "@/lib/session/series/rules/calendar"
import { isOff } from "../rules"
import { loadSeriesLines, type SeriesLine } from "./series-lines"

/** One person at one meeting. */
export type Invitee = { readonly eventId: string; readonly participationId: string; readonly meetingId: string }

/** The entry that a calendar has answered, as it was last sent. */
export type AnsweredEntry = {
  readonly email: string
  readonly sequence: number
  /** The first sequence with the present time and place. An answer to that or a later one counts. */
  readonly validFrom: number
  readonly isCancelled: boolean
  /** The meetings that the answer is about. None if the entry has no such date. */
  readonly about: readonly Invitee[]
  /** Where the answer is shown if it cannot be recorded. */
  readonly shownAt: Invitee
  readonly series?: { readonly id: string; readonly invitationId: string; readonly isWhole: boolean }
}

const inviteeOf = ({ eventId, participationId, entry }: SeriesLine): Invitee => ({
  eventId,
  participationId,
  meetingId: entry.meetingId,
})

/** The date that a RECURRENCE-ID stands for, and the later ones if the answer says so. */
function findDates(
  lines: readonly SeriesLine[],
  { recurrenceId, andLater, start }: CalendarReply,
  zone: string,
): SeriesLine[] {
  if (!lines[0] || !recurrenceId) return []
  const dated = lines.map((line) => {
    const times = { start: Date.parse(line.entry.startsAt), end: Date.parse(line.entry.endsAt) }
    return { ...line, line, entry: { ...times, title: "", place: "", text: "" } }
  })
  const { dates, ofDates } = layOutSeries(dated, lines[0].rule, zone)
  const at = ofDates.indexOf(
    recurrenceId.endsWith("Z") ? dayOf(new Date(recurrenceId), zone) : recurrenceId.slice(0, 10),
  )
  // The entry may have been sent with another rule than the series has now.
  const byStart = dates.findIndex(({ entry }) => new Date(entry.start).toISOString() === start)
  if (at < 0 || (byStart >= 0 && byStart !== at)) return []
  return dates.slice(at, andLater ? undefined : at + 1).map(({ line }) => line)
}

async function loadSeriesEntry(tx: Tx, id: string, reply: CalendarReply, now: Date): Promise<AnsweredEntry | null> {
  const sent = await tx.seriesInvitation.findUnique({ where: { id }, include: { person: { select: { email: true } } } })
  const all = sent ? await loadSeriesLines(tx, sent.seriesId, sent.personId, now) : []
  const last = all.at(-1)
  if (!sent || !last) return null
  const { zone } = await tx.event.findUniqueOrThrow({ where: { id: last.eventId }, select: { zone: true } })
  const lines = all.filter(({ entry }) => !isOff(entry))
  const coming = lines.filter(({ entry }) => new Date(entry.endsAt) > now)
  const about = reply.recurrenceId ? findDates(lines, reply, zone) : coming
  return {
    email: sent.person.email ?? "",
    sequence: sent.sequence,
    validFrom: sent.sequence,
    isCancelled: sent.digest === "",
    about: about.map(inviteeOf),
    shownAt: inviteeOf(about[0] ?? coming[0] ?? last),
    series: { id: sent.seriesId, invitationId: id, isWhole: !reply.recurrenceId || reply.andLater },
  }
}

/** Null for an entry that is not ours. */
export async function loadAnsweredEntry(
  tx: Tx,
  id: string,
  reply: CalendarReply,
  now: Date,
): Promise<AnsweredEntry | null> {
  const sent = await tx.invitation.findUnique({ where: { id } })
  if (!sent) return loadSeriesEntry(tx, id, reply, now)
  const { eventId, participationId, meetingId, email, sequence, rewordings, cancelled } = sent
  const shownAt = { eventId, participationId, meetingId }
  return { email, sequence, validFrom: sequence - rewordings, isCancelled: cancelled, about: [shownAt], shownAt }
}
