import { ledgerTransaction } from "@/lib/core/holds/store/transaction"
import { tellOnce } from "@/lib/core/notices/store/tell-once"
import type { UserActor } from "@/lib/kernel/actor"
import { toMinutes } from "@/lib/kernel/interval"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Tx } from "@/lib/platform/db"
import { counted } from "@/lib/platform/progress"
import { loadSeries } from "@/lib/session/series/queries/series"
import { isHeld } from "@/lib/session/series/rules/dates"
import type { HeldDate } from "@/lib/session/series/schema"
import { smallMeetingFor } from "../queries/meeting"
import { type Announced, approveMeetingNotice, NOBODY_TOLD, sendMeetingNotice } from "./announce"

/** Those who hear of several dates are the same people. */
export const combined = (all: readonly Announced[]): Announced => ({
  people: Math.max(0, ...all.map(({ people }) => people)),
  checkerName: all.find(({ checkerName }) => checkerName)?.checkerName ?? "",
})

/** The dates to come of an event's series, by time. None for another event. */
async function loadComing(tx: Tx, eventId: string, now: Date): Promise<HeldDate["meeting"][]> {
  const dates = (await loadSeries(tx, eventId))?.dates.filter(isHeld) ?? []
  return dates
    .map(({ meeting }) => meeting)
    .filter(({ to }) => to > toMinutes(now))
    .sort((a, b) => a.from - b.from)
}

/** Refusals that leave a date's notice for later. They write nothing, and that date's page says why. */
const CAN_WAIT = [
  "room_not_secured",
  "meeting_closed",
  "nobody_invited",
  "no_such_meeting",
  "not_allowed",
  "event_archived",
]

/** `sendMeetingNotice`, and for a date of a series also that of its other dates to come. Each person gets one message. */
export const sendNotices = (
  actor: UserActor,
  { meetingId }: { meetingId: string },
  now: Date,
): Promise<Outcome<Announced>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Announced>> => {
    const small = await smallMeetingFor(actor, meetingId, tx)
    const coming = small ? await loadComing(tx, small.event.id, now) : []
    if (!coming.some(({ id }) => id === meetingId)) return sendMeetingNotice(actor, { meetingId }, now)
    tellOnce(tx)
    const all: Announced[] = []
    for (const { id } of counted(actor.id, coming)) {
      const sent = await sendMeetingNotice(actor, { meetingId: id }, now)
      if (!sent.ok && (id === meetingId || !CAN_WAIT.includes(sent.refusal.code))) return sent
      all.push(sent.ok ? sent.value : NOBODY_TOLD)
    }
    return accept(combined(all))
  })

/** `approveMeetingNotice`, together with what the same author has submitted for the other dates of its series. */
export const approveNotices = (
  actor: UserActor,
  { versionId }: { versionId: string },
  now: Date,
): Promise<Outcome<Announced>> =>
  ledgerTransaction(async (tx): Promise<Outcome<Announced>> => {
    const own = await tx.planVersion.findUnique({
      where: { id: versionId },
      select: { eventId: true, authorId: true, proposedAt: true },
    })
    const eventIds = own ? (await loadComing(tx, own.eventId, now)).map(({ eventId }) => eventId) : []
    const together = {
      eventId: { in: eventIds },
      status: "PROPOSED" as const,
      authorId: own?.authorId,
      proposedAt: own?.proposedAt,
    }
    const waiting = await tx.planVersion.findMany({ where: together, select: { id: true, eventId: true } })
    const ids = waiting.sort((a, b) => eventIds.indexOf(a.eventId) - eventIds.indexOf(b.eventId)).map(({ id }) => id)
    if (!ids.includes(versionId)) return approveMeetingNotice(actor, { versionId }, now)
    tellOnce(tx)
    const all: Announced[] = []
    for (const id of counted(actor.id, ids)) {
      const approved = await approveMeetingNotice(actor, { versionId: id }, now)
      if (!approved.ok) return approved
      all.push(approved.value)
    }
    return accept(combined(all))
  })
