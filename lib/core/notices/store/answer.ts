import { acknowledgeVersion } from "@/lib/core/accounts/store/delegates"
import { eventFor } from "@/lib/core/events/queries/access"
import type { AnswerRefusal } from "@/lib/core/presence/rules/answer"
import { WHOLE_EVENT } from "@/lib/core/presence/rules/scope"
import type { AnswerFields } from "@/lib/core/presence/schema"
import { type About, type Answered, lockPresence, sayPresence } from "@/lib/core/presence/store/say"
import type { Actor, DelegateActor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { maySendNotices } from "../policy"
import { type NoticeCopy, type NoticeRefusal, noticeCopy } from "./open"

export type AnswerNoticeRefusal = NoticeRefusal | AnswerRefusal | { readonly code: "no_answer_wanted" }

/**
 * Stores a delegate's own answer. `version` is the published version they saw, so that late answers to an old version
 * can be recognised. Repeating an answer changes nothing. Refuses copies of other people as not found.
 */
export const answerNotice = (
  delegate: DelegateActor,
  recipientId: string,
  version: number | null,
  fields: AnswerFields,
  now: Date,
): Promise<Outcome<Answered, AnswerNoticeRefusal>> =>
  inTransaction(async (tx) => {
    const copy = await noticeCopy(tx, recipientId)
    if (!copy || copy.participationId !== delegate.participationId) return refuse({ code: "no_such_notice" })
    const answered = await answer(tx, delegate, copy, fields, version, now)
    // The notice of a small meeting says all that has changed, so whoever answers it knows that.
    const ofNotice = { event: { kind: "meeting" }, notices: { some: { id: copy.notice.id } } }
    const known = answered.ok ? await tx.planVersion.findFirst({ where: ofNotice, select: { number: true } }) : null
    if (known?.number) await acknowledgeVersion(delegate, known.number, tx)
    return answered
  })

/** Stores an answer given by telephone, with the name of the user who entered it. */
export const enterAnswer = (
  actor: Actor,
  recipientId: string,
  fields: AnswerFields,
  now: Date,
): Promise<Outcome<Answered, AnswerNoticeRefusal>> =>
  inTransaction((tx) => enterAnswerIn(tx, actor, recipientId, fields, now))

/** The same in the caller's transaction. `seenVersion`: the version that is answered, unless it is the newest. */
export async function enterAnswerIn(
  tx: Tx,
  actor: Actor,
  recipientId: string,
  fields: AnswerFields,
  now: Date,
  seenVersion: number | null = null,
): Promise<Outcome<Answered, AnswerNoticeRefusal>> {
  const copy = await noticeCopy(tx, recipientId)
  const access = copy && (await eventFor(actor, copy.notice.eventId, tx))
  if (!copy || !access) return refuse({ code: "no_such_notice" })
  if (!maySendNotices(actor, access.membership)) return refuse({ code: "not_allowed" })
  return answer(tx, actor, copy, fields, seenVersion, now)
}

/** What an answer to a notice is about. Two notices about one meeting, or about the event, ask only once. */
export function aboutOfNotice({
  id,
  asksAbout,
  meetingId,
}: Pick<NoticeCopy["notice"], "id" | "asksAbout" | "meetingId">): About {
  if (asksAbout === "EVENT") return { ...WHOLE_EVENT, noticeId: null }
  return asksAbout === "MEETING" && meetingId !== null
    ? { meetingId, from: null, to: null, noticeId: null }
    : { noticeId: id }
}

async function answer(
  tx: Tx,
  actor: Actor,
  { id, notice, participationId }: NoticeCopy,
  fields: AnswerFields,
  seenVersion: number | null,
  now: Date,
): Promise<Outcome<Answered, AnswerNoticeRefusal>> {
  const person = await lockPresence(tx, notice.eventId, participationId)
  if (!person) return refuse({ code: "no_such_notice" })
  if (!notice.wantsAnswer) return refuse({ code: "no_answer_wanted" })
  const receipt = await sayPresence(tx, actor, person, { about: aboutOfNotice(notice), fields, seenVersion }, now)
  if (receipt.ok) await tx.noticeRecipient.updateMany({ where: { id, readAt: null }, data: { readAt: now } })
  return receipt.ok ? accept(receipt.value) : receipt
}
