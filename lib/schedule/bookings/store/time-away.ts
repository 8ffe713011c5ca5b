import type { Reporting } from "@/lib/core/contracts/change"
import { wordsOf } from "@/lib/core/contracts/words"
import { isSmallMeeting, OFFICE_ID } from "@/lib/core/events/schema"
import { ABSENT, type TimeAway } from "@/lib/core/holds/schema"
import { decidePresenceIn } from "@/lib/core/leave/store/decide"
import { tellPersons } from "@/lib/core/notices/store/tell-persons"
import { officeSettingsOf } from "@/lib/core/office/queries/settings"
import { ON_LIST } from "@/lib/core/people/queries/listing"
import { checkNoneClosed } from "@/lib/core/presence/queries/closed-since"
import { leaveWords } from "@/lib/core/presence/rules/leave-words"
import { answerFields } from "@/lib/core/presence/schema"
import { endPresence, lockPresence, returnMoment, sayPresence } from "@/lib/core/presence/store/say"
import { actorId } from "@/lib/kernel/actor"
import type { Locale } from "@/lib/kernel/locale"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { dayOf } from "@/lib/kernel/zoned"
import type { Tx } from "@/lib/platform/db"
import { askFirst } from "@/lib/platform/editing"
import { wordsFor } from "@/lib/platform/messages"
import type { AppointmentFields } from "../schema"

const say = wordsOf("bookings")

/** The person's places in the events that take place meanwhile. A small meeting counts only if it begins in that time. */
async function placesDuring(tx: Tx, { personId, from, to }: TimeAway): Promise<{ id: string; eventId: string }[]> {
  const meetings = { where: { cancelledAt: null, startsAt: { gte: from, lt: to } }, select: { id: true } }
  const places = await tx.participation.findMany({
    where: { personId, ...ON_LIST, event: { archivedAt: null, id: { not: OFFICE_ID } } },
    include: { event: { include: { meetings } } },
    orderBy: { eventId: "asc" },
  })
  const last = new Date(to.getTime() - 1)
  return places.filter(({ event }) =>
    isSmallMeeting(event)
      ? event.meetings.length > 0
      : event.startsOn <= dayOf(last, event.zone) && dayOf(from, event.zone) <= event.endsOn,
  )
}

/** Leave for a span that is over corrects the meetings in it, so no undo begins or ends it once one of them has closed after `since`. */
export async function checkClosedDuring({ tx, now }: Reporting, away: TimeAway, since: Date): Promise<Outcome<null>> {
  if (away.to > now) return accept(null)
  const eventIds = (await placesDuring(tx, away)).map(({ eventId }) => eventId)
  return checkNoneClosed(tx, eventIds, { meetingId: null, from: away.from, to: away.to }, since)
}

/** Who had approved the person's last leave for exactly this time. Undefined when it was not approved. */
async function formerApprover(tx: Tx, participationId: string, { from, to }: TimeAway): Promise<string | undefined> {
  const last = await tx.presence.findFirst({
    where: { participationId, from, to, endedAt: { not: null } },
    orderBy: { id: "desc" },
  })
  return last?.decision === "APPROVED" ? (last.decidedByName ?? "") : undefined
}

/**
 * Enters an absence from the office as leave from each event of that time. The rules for leave hold: where they do not let the user
 * approve it, it waits for whoever decides. Without `approvedBy` an undo brings the absence back, and only what was approved is so again.
 */
export async function beginTimeAway(
  reporting: Reporting,
  away: TimeAway,
  {
    title,
    confidential,
    approvedBy,
  }: Pick<AppointmentFields, "title" | "confidential"> & { readonly approvedBy?: string },
): Promise<void> {
  const { tx, actor, now } = reporting
  const reason = confidential ? wordsFor(officeLocale(), "bookings")("tabs.appointments") : title
  const fields = answerFields.parse({ answer: "LEAVE", reason })
  const about = { meetingId: null, from: away.from, to: away.to, noticeId: null }
  const counts = { approved: 0, waiting: 0 }
  for (const { id, eventId } of await placesDuring(tx, away)) {
    const person = await lockPresence(tx, eventId, id)
    const standing = await tx.presence.count({
      where: { participationId: id, ...about, endedAt: null, decision: "APPROVED" },
    })
    if (!person || standing > 0) continue
    const asked = await sayPresence(tx, actor, person, { about, fields, seenVersion: null, hasOwnStart: true }, now)
    if (!asked.ok) continue
    // The new leave covers the same time, so an earlier return from it no longer holds.
    await tx.presence.updateMany({
      where: { participationId: id, ...about, returnedAt: { not: null } },
      data: { returnedAt: null },
    })
    const decidedBy = approvedBy ?? (await formerApprover(tx, id, away))
    const approval = { decision: "APPROVED", note: "", decidedBy } as const
    const isApproved =
      decidedBy !== undefined && (await decidePresenceIn(tx, actor, asked.value.presenceId, approval, now)).ok
    counts[isApproved ? "approved" : "waiting"] += 1
  }
  const lines = (["approved", "waiting"] as const)
    .filter((state) => counts[state] > 0)
    .map((state) => say((t) => t(`appointments.leave.${state}`, { count: counts[state] })))
  if (lines.length > 0) askFirst(tx, [{ title: say((t) => t("appointments.leave.title")), lines }])
}

/** The person has heard that their leave was approved. */
async function tellOfReturn({ tx, now }: Reporting, personId: string, from: Date, to: Date): Promise<void> {
  const { zone } = await officeSettingsOf(tx)
  const words = (locale: Locale) => {
    const t = wordsFor(locale, "bookings")
    const lines = [
      t("appointments.leave.ended", {
        when: leaveWords({ meetingId: null, from, to }, "", wordsFor(locale, "notices"), zone, locale),
      }),
    ]
    return { title: t("appointments.leave.endedTitle"), body: "", lines }
  }
  const topic = wordsFor(officeLocale(), "bookings")("appointments.leave.title")
  await tellPersons(tx, { noun: "bookings", topic, personIds: [personId], words }, now)
}

/** Events that only read the absence get it as leave of their own, so that their past outlasts its hold. */
async function keepAsLeave({ tx, actor }: Reporting, away: TimeAway, saidAt: Date): Promise<void> {
  const by = { saidAt, saidById: actorId(actor), saidByName: actor.name }
  for (const { id, eventId } of await placesDuring(tx, away)) {
    const where = { participationId: id, from: away.from, to: away.to }
    if ((await lockPresence(tx, eventId, id)) && (await tx.presence.count({ where })) === 0)
      await tx.presence.create({ data: { ...where, ...by, answer: "LEAVE", decision: "APPROVED" } })
  }
}

/**
 * Ends the leave for exactly the time of an absence whose hold has been deleted. With `enteredAt` the person is back, and the days
 * until now stay leave. An undo gives none.
 */
export async function endTimeAway(reporting: Reporting, away: TimeAway, enteredAt?: Date): Promise<void> {
  const { tx, actor, now } = reporting
  const { personId, from, to } = away
  await keepAsLeave(reporting, away, enteredAt ?? now)
  const where = { participation: { personId, event: { archivedAt: null } }, from, to, endedAt: null }
  const places = await tx.presence.findMany({
    where,
    select: { participation: { select: { id: true, eventId: true } } },
    orderBy: { participation: { eventId: "asc" } },
  })
  for (const { participation } of places) {
    const person = await lockPresence(tx, participation.eventId, participation.id)
    const row = await tx.presence.findFirst({ where: { ...where, participationId: participation.id, answer: "LEAVE" } })
    if (person && row)
      await endPresence(tx, actor, person, row, now, enteredAt ? returnMoment(actor, person, row, now) : null)
  }
  if (places.length > 0 && to > now) await tellOfReturn(reporting, personId, from, to)
}

/** Runs `work`, for which these absences are ordinary appointments. */
export async function supposePresent(tx: Tx, holdIds: readonly string[], work: () => Promise<void>): Promise<void> {
  if (holdIds.length === 0) return work()
  const where = { id: { in: [...holdIds] } }
  await tx.occupancy.updateMany({ where, data: { role: "" } })
  await work()
  await tx.occupancy.updateMany({ where, data: { role: ABSENT } })
}
