import type { Writing } from "@/lib/core/contracts/change"
import type { AnswerRefusal } from "@/lib/core/presence/rules/answer"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import { answerFields } from "@/lib/core/presence/schema"
import { acceptDecline, endPresence, lockPresence, sayPresence } from "@/lib/core/presence/store/say"
import { actorId, isLinkHolder } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import type { Attendee, Reply, ReplyState } from "../schema"

export type ReplyChange = { readonly before: Attendee; readonly reply: Reply | "WAITING"; readonly isNew?: boolean }

const ABOUT = { ...WHOLE_EVENT, noticeId: null }

/** The waiting list is stored as a no with a date, so that nothing plans for somebody who waits. */
const isAway = (reply: ReplyState): boolean => reply === "DECLINED" || reply === "WAITING"

/** A reply is the person's one answer about the whole event, whichever way it comes. A no that the organiser enters needs no approval. */
export async function writeReplies(
  { tx, actor, event, now }: Writing,
  changes: readonly ReplyChange[],
): Promise<Outcome<null, AnswerRefusal>> {
  const isPlain = ({ before, reply, isNew }: ReplyChange): boolean =>
    !isLinkHolder(actor) && !before.hasReplied && (reply === "COMING" || (reply === "DECLINED" && isNew === true))
  const by = { saidAt: now, saidById: actorId(actor), saidByName: actor.name }
  const away = { answer: "LEAVE", decision: "APPROVED", decidedAt: now } as const
  const data = changes.filter(isPlain).map(({ before, reply }) => ({
    ...by,
    participationId: before.id,
    ...(reply === "COMING" ? ({ answer: "ATTEND" } as const) : away),
  }))
  if (data.length > 0) await tx.presence.createMany({ data })
  for (const { before, reply } of changes.filter((change) => !isPlain(change))) {
    const person = await lockPresence(tx, event.id, before.id)
    if (!person) continue
    const standing = { participationId: before.id, ...ABOUT, endedAt: null }
    if (before.hasReplied && isAway(before.reply) && isAway(reply)) {
      await tx.presence.updateMany({ where: standing, data: { ...by, waitingSince: reply === "WAITING" ? now : null } })
      continue
    }
    if (reply === "NONE" || reply === "WAITING") {
      const row = await tx.presence.findFirst({ where: standing })
      if (row) await endPresence(tx, actor, person, row, now)
      if (reply === "WAITING") await tx.presence.create({ data: { ...standing, ...by, ...away, waitingSince: now } })
      continue
    }
    const fields = answerFields.parse({ answer: reply === "COMING" ? "ATTEND" : "LEAVE" })
    const stored = await sayPresence(tx, actor, person, { about: ABOUT, fields, seenVersion: null }, now)
    if (!stored.ok) return stored
    if (!isLinkHolder(actor)) await acceptDecline(tx, person, stored.value.presenceId, now)
  }
  return accept(null)
}
