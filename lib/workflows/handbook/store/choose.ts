import { writeAudit } from "@/lib/core/audit/store"
import { lockDraft } from "@/lib/core/events/store/draft"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import type { HandbookChoices } from "../schema"

/** Saves the notes and which parts are printed. A part that was not offered keeps its switch. Refusals: those of lockDraft. */
export const chooseHandbook = (
  actor: Actor,
  { eventId, notes, offered, on }: HandbookChoices,
): Promise<Outcome<null>> =>
  inTransaction(async (tx) => {
    const locked = await lockDraft(tx, actor, eventId, "materials")
    if (!locked.ok) return locked
    const before = await tx.handbook.findUnique({ where: { eventId } })
    const off = [
      ...(before?.off.filter((key) => !offered.includes(key)) ?? []),
      ...offered.filter((key) => !on.includes(key)),
    ].slice(-40)
    await tx.handbook.upsert({ where: { eventId }, create: { eventId, notes, off }, update: { notes, off } })
    await writeAudit(tx, actor, {
      eventId,
      action: "handbook.update",
      subject: { kind: "handbook", id: eventId, title: locked.value.event.shortTitle },
      before: { handbookNotes: before?.notes ?? "", partsOff: before?.off.length ?? 0 },
      after: { handbookNotes: notes, partsOff: off.length },
    })
    return accept(null)
  })
