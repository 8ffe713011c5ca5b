import { writeAudit } from "@/lib/core/audit/store"
import { mayEditOffice } from "@/lib/core/office/policy"
import { lockOfficeSettings, storeOfficeSettings } from "@/lib/core/office/store/settings"
import type { Actor } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction, type Tx } from "@/lib/platform/db"
import { SHAREABLE_BODIES, SHAREABLE_EVENTS } from "../queries/sharing"
import type { SharingInput } from "../schema/sharing"

async function shareAllBut(tx: Tx, restricted: string[]): Promise<void> {
  const shared = { shared: true }
  await tx.body.updateMany({ where: { ...SHAREABLE_BODIES, id: { notIn: restricted } }, data: shared })
  await tx.event.updateMany({
    where: { ...SHAREABLE_EVENTS, id: { notIn: restricted }, OR: [{ bodyId: null }, { body: shared }] },
    data: shared,
  })
  await tx.person.updateMany({ where: { keptFor: { not: null } }, data: { keptFor: "" } })
}

/**
 * Answers whether an upgraded office shares its directory and calendar. "No" can be changed later. "Yes" is for good, because what
 * was seen cannot be unseen; a body or an event can still be restricted. Refusals: not_allowed, office_shares_already.
 */
export const chooseSharing = (actor: Actor, { on, restricted }: SharingInput): Promise<Outcome<null>> =>
  inTransaction(async (tx): Promise<Outcome<null>> => {
    if (!mayEditOffice(actor)) return refuse({ code: "not_allowed" })
    const before = await lockOfficeSettings(tx)
    if (before.sharing === "on") return refuse({ code: "office_shares_already" })
    if (on) await shareAllBut(tx, restricted)
    const sharing = on ? "on" : "off"
    await storeOfficeSettings(tx, { ...before, sharing })
    await writeAudit(tx, actor, {
      action: "office.update",
      subject: { kind: "office", id: "office", title: before.name },
      before: { sharing: before.sharing },
      after: { sharing },
    })
    return accept(null)
  })
