import { writeAudit } from "@/lib/core/audit/store"
import { mayEditOffice } from "@/lib/core/office/policy"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import type { Resume } from "../schema"

/**
 * Ends the hold after a restore. Discarded messages count as stopped, and go by no other channel. A round that its organiser has
 * paused stays paused. Refusals: not_allowed, nothing_held.
 */
export const resumeSending = (actor: Actor, { decision }: Resume, now: Date): Promise<Outcome<{ discarded: number }>> =>
  inTransaction<Outcome<{ discarded: number }>>(async (tx) => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    const [hold] = await tx.$queryRaw<{ restoredAt: Date }[]>`DELETE FROM "RestoreHold" RETURNING "restoredAt"`
    if (!hold) return refuse({ code: "nothing_held" })
    let discarded = 0
    if (decision !== "send") {
      const where = {
        sentAt: null,
        failedAt: null,
        ...(decision === "discard-old" && { createdAt: { lte: hold.restoredAt } }),
      }
      const data = { failedAt: now, lockedUntil: null }
      const messages = await tx.outboxMessage.updateMany({
        where: { ...where, paused: false },
        data: { ...data, lastError: "stopped", fallback: [] },
      })
      discarded = messages.count + (await tx.webhookDelivery.updateMany({ where, data })).count
    }
    const subject = { kind: "office", id: "restore", title: "" }
    await writeAudit(tx, actor, { action: "office.resume_sending", subject, after: { discarded } })
    return accept({ discarded })
  })
