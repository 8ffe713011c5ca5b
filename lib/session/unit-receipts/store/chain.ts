import { writeAudits } from "@/lib/core/audit/store"
import { inEventAs } from "@/lib/core/events/store/lock"
import type { Counts } from "@/lib/core/imports/schema/preview"
import { type ConfirmInput, confirmImport } from "@/lib/core/imports/store/confirm"
import { maySendNotices } from "@/lib/core/notices/policy"
import { enterAnswerIn } from "@/lib/core/notices/store/answer"
import { recordGroupReplies } from "@/lib/core/notices/store/group-replies"
import { patchParticipant } from "@/lib/core/people/store/edit"
import { keepStep } from "@/lib/core/undo-steps/store/keep-step"
import { type Actor, THE_PROGRAM } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { type ChainFile, plannedChain } from "../queries/chain"
import { RECEIPT_STEPS } from "./steps"

/** Enters the answers of a chain as its preview showed them, and notes what its writers know. Refuses as `plannedChain`, `confirmImport` and `enterAnswerIn`. */
export const importChain = (actor: Actor, input: ChainFile & ConfirmInput, now: Date): Promise<Outcome<Counts>> =>
  inEventAs(actor, input.eventId, maySendNotices, async (tx): Promise<Outcome<Counts>> => {
    const { eventId, noticeId } = input
    const planned = await plannedChain(tx, actor, input)
    if (!planned.ok) return planned
    const { copies } = planned.value
    const isOfPlan = noticeId === null || (await tx.notice.count({ where: { id: noticeId, kind: "PUBLISHED" } })) > 0
    await keepStep(tx, actor, RECEIPT_STEPS, eventId)
    return confirmImport(tx, actor, planned.value, input, async (writes): Promise<Outcome<unknown>> => {
      const ids = writes.map(({ participationId }) => participationId)
      const behind = await recordGroupReplies(tx, isOfPlan ? ids : [], now)
      const unread = await tx.noticeRecipient.findMany({
        where: { participationId: { in: [...behind.keys()] }, readAt: null },
        select: { id: true },
      })
      for (const { participationId: id, fields } of writes) {
        const askingId = copies.get(id)?.askingId
        const entered =
          fields && askingId ? await enterAnswerIn(tx, actor, askingId, fields, now, behind.get(id)) : null
        if (entered && !entered.ok) return entered
      }
      // Whoever enters replies need not be allowed to edit people.
      const editor = { ...THE_PROGRAM, name: actor.name }
      for (const { participationId: id, attendsOnline } of writes.filter((write) => "attendsOnline" in write)) {
        const patched = await patchParticipant(tx, editor, { eventId, id, patch: { attendsOnline } })
        if (!patched.ok) return patched
      }
      // An answer marks its notice as read, which does not hold for those who have more to hear.
      await tx.noticeRecipient.updateMany({ where: { id: { in: unread.map(({ id }) => id) } }, data: { readAt: null } })
      const readersBehind = new Set([...behind.keys()].map((id) => copies.get(id)?.reader))
      const sentIds = ids
        .flatMap((id) => copies.get(id) ?? [])
        .filter(({ reader }) => !readersBehind.has(reader))
        .map(({ sentId }) => sentId)
      await tx.noticeRecipient.updateMany({ where: { id: { in: sentIds }, readAt: null }, data: { readAt: now } })
      const knowing = await tx.participation.findMany({
        where: { id: { in: writes.filter(({ fields }) => !fields).map(({ participationId }) => participationId) } },
        select: { id: true, person: { select: { name: true } } },
      })
      await writeAudits(
        tx,
        actor,
        knowing.map(({ id, person }) => ({
          eventId,
          action: "receipt.update",
          subject: { kind: "participation", id, title: person.name },
        })),
      )
      return accept(null)
    })
  })
