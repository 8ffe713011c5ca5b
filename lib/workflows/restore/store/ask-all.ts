import { writeAudit } from "@/lib/core/audit/store"
import { mayEditOffice } from "@/lib/core/office/policy"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { tellOfLoss } from "./tell"

/**
 * Asks everybody who has had a notice of an event that is not over to check their details. It is for a restore without the replaced
 * database, where nobody knows whom the lost changes concern. The messages wait with the others. Refusals: not_allowed, nothing_held.
 */
export const askAllToCheck = (actor: Actor, now: Date): Promise<Outcome<null>> =>
  inTransaction<Outcome<null>>(async (tx) => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    const hold = await tx.restoreHold.findFirst()
    if (!hold) return refuse({ code: "nothing_held" })
    await tellOfLoss(tx, { receipts: { some: {} } }, hold, now)
    await writeAudit(tx, actor, {
      action: "office.ask_to_check",
      subject: { kind: "office", id: "restore", title: "" },
    })
    return accept(null)
  })
