import type { z } from "zod"
import { recordLook, writeAudit } from "@/lib/core/audit/store"
import { inEventAs } from "@/lib/core/events/store/lock"
import { maySendNotices } from "@/lib/core/notices/policy"
import type { ReceiptRow } from "@/lib/core/notices/queries/receipts"
import { receiptRows } from "@/lib/core/notices/queries/receipts"
import { enterAnswerIn } from "@/lib/core/notices/store/answer"
import { noticeCopy } from "@/lib/core/notices/store/open"
import { lookAtPhone } from "@/lib/core/people/store/reveal"
import { isOpen } from "@/lib/core/presence/rules/answer"
import { answerFields } from "@/lib/core/presence/schema"
import type { Actor } from "@/lib/kernel/actor"
import { actorId } from "@/lib/kernel/actor"
import type { Outcome } from "@/lib/kernel/outcome"
import { accept, refuse } from "@/lib/kernel/outcome"
import { callerOf } from "../queries/calls"
import { loadUnitCalls } from "../queries/unit-calls"
import type { callInput } from "../schema"

/** Begins a call, which shows the number and is recorded as a look at it, or records what came of it, with the answer it brought. Refusals: no_such_notice, being_called, and as `decideAnswer`. */
export const recordCall = (
  actor: Actor,
  { eventId, recipientId, result, note, minutes }: z.output<typeof callInput>,
  now: Date,
) =>
  inEventAs(actor, eventId, maySendNotices, async (tx): Promise<Outcome<null>> => {
    const copy = await noticeCopy(tx, recipientId)
    if (copy?.notice.eventId !== eventId) return refuse({ code: "no_such_notice" })
    const { participationId } = copy
    const unitCalls = await loadUnitCalls(tx, eventId)
    const unitCall = unitCalls.get(participationId)
    const placeIds = unitCall
      ? [...unitCalls].filter(([, { unit }]) => unit === unitCall.unit).map(([id]) => id)
      : [participationId]
    const caller = callerOf(
      await tx.phoneCall.findFirst({
        where: { recipient: { participationId: { in: placeIds } } },
        orderBy: [{ at: "desc" }, { id: "desc" }],
      }),
      now,
    )
    if (caller && caller.authorId !== actorId(actor)) return refuse({ code: "being_called", name: caller.authorName })
    if (result === "calling") {
      const { person } = await tx.participation.findUniqueOrThrow({
        where: { id: participationId },
        select: { person: true },
      })
      const look = lookAtPhone(eventId, participationId, unitCall?.liaison || person.name)
      if ((unitCall?.phone ?? person.phone) !== "") await recordLook(tx, actor, look, now)
    }
    // What a unit says holds for all the places that it has not named, unless one was answered before.
    const ofUnit = unitCall ? await receiptRows(tx, eventId, copy.notice.id, false, placeIds) : []
    const copiesWith = (rows: readonly ReceiptRow[]): string[] => [
      ...new Set([recipientId, ...rows.map((row) => row.recipientId)]),
    ]
    if (result === "attends" || result === "leave") {
      const answer = answerFields.parse({ answer: result === "leave" ? "LEAVE" : "ATTEND", reason: note })
      for (const id of copiesWith(ofUnit.filter(({ standing }) => isOpen(standing)))) {
        const receipt = await enterAnswerIn(tx, actor, id, answer, now)
        if (!receipt.ok) return receipt
      }
    }
    if (result === "told") {
      await tx.noticeRecipient.updateMany({
        where: { id: { in: copiesWith(ofUnit) }, readAt: null },
        data: { readAt: now },
      })
      await writeAudit(tx, actor, {
        eventId,
        action: "receipt.update",
        subject: { kind: "participation", id: participationId, title: "" },
      })
    }
    const nextAt = result === "noAnswer" || result === "later" ? new Date(now.getTime() + minutes * 60_000) : null
    await tx.phoneCall.create({
      data: { recipientId, result, note, nextAt, authorId: actorId(actor), authorName: actor.name, at: now },
    })
    return accept(null)
  })
