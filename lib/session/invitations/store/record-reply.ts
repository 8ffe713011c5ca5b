import { isSmallMeeting } from "@/lib/core/events/schema"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { answerFields } from "@/lib/core/presence/schema"
import { lockPresence, sayPresence } from "@/lib/core/presence/store/say"
import { officeLocale } from "@/lib/kernel/office-profile"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { storable } from "@/lib/kernel/storable"
import type { CalendarReply } from "@/lib/platform/channels/incoming"
import { db, inTransaction, type Tx } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { type AnsweredEntry, type Invitee, loadAnsweredEntry } from "../queries/answered"
import { REPLY_STATES, type UnusedReason } from "../schema"
import { keepUnusedReply } from "./unused-replies"

/**
 * Records a yes or no for one meeting. False if it is refused. `seriesNos`: the ids of the apologies that came from a no to the whole
 * series, which this keeps up to date. An answer to the whole series leaves any other apology as it is.
 */
async function recordAnswer(
  tx: Tx,
  { eventId, participationId, meetingId }: Invitee,
  { state, comment }: CalendarReply,
  { isWhole, seriesNos }: { isWhole: boolean; seriesNos: Set<string> },
  now: Date,
): Promise<boolean> {
  const person = await lockPresence(tx, eventId, participationId)
  if (!person || (await tx.meeting.count({ where: { id: meetingId, event: { archivedAt: null } } })) === 0) return false
  const isSingle = isSmallMeeting(person.event)
  const standing = await tx.presence.findMany({
    where: { participationId, noticeId: null, endedAt: null, OR: [{ meetingId }, ...(isSingle ? [WHOLE_EVENT] : [])] },
  })
  const apology = standing.find(({ answer, decision }) => answer !== "ATTEND" && decision !== "REFUSED")
  const isNo = state === "DECLINED"
  if (apology && !isWhole) seriesNos.delete(apology.id)
  // A bare no would replace the reason or the substitute that the person has given.
  if (apology && isNo && (isWhole || comment === "" || apology.answer !== "LEAVE")) return true
  if (apology && isWhole && !seriesNos.delete(apology.id)) return true
  // The notice of a single meeting asks about its whole event.
  const scope = isSingle && !apology?.meetingId ? WHOLE_EVENT : { ...WHOLE_EVENT, meetingId }
  const reason = comment || wordsFor(officeLocale(), "notices")("invitation.declined")
  const fields = answerFields.parse({ answer: isNo ? "LEAVE" : "ATTEND", reason })
  const actor = { kind: "delegate", eventId, participationId, name: person.person.name } as const
  const outcome = await sayPresence(
    tx,
    actor,
    person,
    { about: { ...scope, noticeId: null }, fields, seenVersion: null },
    now,
  )
  if (outcome.ok && isNo && isWhole) seriesNos.add(outcome.value.presenceId)
  return outcome.ok
}

/** Returns the meetings for which the answer was refused. */
const recordAnswers = (
  { about, series }: AnsweredEntry,
  reply: CalendarReply,
  now: Date,
): Promise<Outcome<Invitee[]>> =>
  inTransaction<Outcome<Invitee[]>>(async (tx) => {
    // A change of the series locks it before its dates, too.
    if (series) await tx.$executeRaw`SELECT FROM "MeetingSeries" WHERE id = ${series.id} FOR NO KEY UPDATE`
    const where = { id: series?.invitationId ?? "" }
    const seriesNos = new Set(series && (await tx.seriesInvitation.findUnique({ where }))?.declinedIds)
    const refused: Invitee[] = []
    for (const invitee of about)
      if (!(await recordAnswer(tx, invitee, reply, { isWhole: series?.isWhole ?? false, seriesNos }, now)))
        refused.push(invitee)
    if (series) await tx.seriesInvitation.updateMany({ where, data: { declinedIds: [...seriesNos] } })
    return accept(refused)
  })

function findObstacle(entry: AnsweredEntry, reply: CalendarReply, isSplit: boolean): UnusedReason | null {
  if (entry.email.toLowerCase() !== reply.email.toLowerCase()) return "other_address"
  const isCurrent = reply.sequence >= entry.validFrom && reply.sequence <= entry.sequence
  if (entry.isCancelled || !isCurrent) return "outdated"
  if (isSplit || entry.about.length === 0) return "unknown_date"
  return reply.state === "ACCEPTED" || reply.state === "DECLINED" ? null : "undecided"
}

/** Takes a calendar's yes as coming, and its no as an apology. What cannot be recorded is kept for the organisers, and gives false. */
export async function takeReply(given: CalendarReply, now: Date): Promise<boolean> {
  const reply = {
    ...given,
    email: storable(given.email).slice(0, 254),
    comment: storable(given.comment.trim().slice(0, 500)),
  }
  // A calendar that splits a series adds "_R" and a time to the UID of the later part.
  const [id = "", split] = storable(reply.uid.split("@")[0] ?? "").split("_R")
  const entry = REPLY_STATES.some((state) => state === reply.state) && (await loadAnsweredEntry(db(), id, reply, now))
  if (!entry) return false
  const obstacle = findObstacle(entry, reply, split !== undefined)
  const recorded = obstacle ? null : await recordAnswers(entry, reply, now)
  if (recorded?.ok) {
    for (const invitee of recorded.value) await keepUnusedReply(invitee, reply, "refused", false, now)
    return recorded.value.length === 0
  }
  const isForSeries = entry.series !== undefined && (entry.series.isWhole || entry.about.length === 0)
  await keepUnusedReply(entry.shownAt, reply, obstacle ?? "refused", isForSeries, now)
  return false
}
