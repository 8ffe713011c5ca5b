import { writeAudit } from "@/lib/core/audit/store"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { mayEditOffice } from "../policy"
import { keyRowOf } from "../queries/backup-key"
import type { KeyKept } from "../schema"

/** Records who confirmed that a copy of the key of back-ups is kept away from the server. Refuses not_allowed. */
export const confirmKeyKept = (actor: Actor, { fingerprint }: KeyKept) =>
  inTransaction<Outcome<null, { readonly code: "not_allowed" }>>(async (tx) => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    const { count } = await tx.officeSettings.createMany({ data: keyRowOf(fingerprint), skipDuplicates: true })
    const subject = { kind: "office", id: "backup-key", title: "" }
    if (count > 0) await writeAudit(tx, actor, { action: "office.key_kept", subject })
    return accept(null)
  })
