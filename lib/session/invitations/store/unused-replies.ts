import { writeAudit } from "@/lib/core/audit/store"
import { eventFor } from "@/lib/core/events/queries/access"
import { maySendNotices } from "@/lib/core/notices/policy"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import type { CalendarReply } from "@/lib/platform/channels/incoming"
import { inTransaction, transaction } from "@/lib/platform/db"
import type { Invitee } from "../queries/answered"
import { MOST_UNUSED_REPLIES, type UnusedReason } from "../schema"

/** Keeps an answer that was not recorded until an organiser has seen it. One from somebody who has left the list is not kept. */
export const keepUnusedReply = (
  invitee: Invitee,
  { email, state, comment, recurrenceId }: CalendarReply,
  reason: UnusedReason,
  isForSeries: boolean,
  now: Date,
): Promise<void> =>
  transaction(async (tx) => {
    const { participationId } = invitee
    const found = await tx.$executeRaw`SELECT FROM "Participation" WHERE id = ${participationId} FOR NO KEY UPDATE`
    // A date that the series no longer has is all that tells the organiser what was meant.
    const day = isForSeries && recurrenceId ? recurrenceId : ""
    const same = { ...invitee, email, state, isForSeries, recurrenceId: day }
    await tx.unusedReply.deleteMany({ where: same })
    if (found === 0 || (await tx.unusedReply.count({ where: { participationId } })) >= MOST_UNUSED_REPLIES) return
    await tx.unusedReply.create({ data: { ...same, comment, reason, receivedAt: now } })
  })

/** An organiser has seen these answers. */
export const dismissReplies = (actor: Actor, eventId: string, ids: readonly string[]): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    const access = await eventFor(actor, eventId, tx)
    if (!access) return refuse({ code: "no_such_event" })
    if (!maySendNotices(actor, access.membership)) return refuse({ code: "not_allowed" })
    const { count } = await tx.unusedReply.deleteMany({ where: { eventId, id: { in: [...ids] } } })
    const subject = { kind: "event", id: eventId, title: access.event.title }
    if (count > 0) await writeAudit(tx, actor, { eventId, action: "mail.dismiss", subject, after: { mails: count } })
    return accept(null)
  })
