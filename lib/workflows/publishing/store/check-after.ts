import { writeAudit } from "@/lib/core/audit/store"
import { authorsOf, mayCheckVersion } from "@/lib/core/events/policy"
import { type Actor, actorId } from "@/lib/kernel/actor"
import { accept, type Outcome, refuse } from "@/lib/kernel/outcome"
import { inTransaction } from "@/lib/platform/db"
import { isAuthorOf, lockVersion, type VersionRefusal } from "./lock"

export type CheckAfterRefusal =
  | VersionRefusal
  | { readonly code: "own_proposal" }
  | { readonly code: "already_checked" }
  | { readonly code: "not_urgent" }

/**
 * 事后核对: somebody else than its author checks an urgent version that was published ahead. `wrong`: what is not correct, for
 * those who run the event; "" = everything is. A version that was checked before it was published is refused
 * (`already_checked`).
 */
export const checkAfterwards = (
  actor: Actor,
  { versionId, wrong }: { versionId: string; wrong: string },
  now: Date,
): Promise<Outcome<{ number: number }, CheckAfterRefusal>> =>
  inTransaction<Outcome<{ number: number }, CheckAfterRefusal>>(async (tx) => {
    const locked = await lockVersion(tx, actor, versionId)
    if (!locked.ok) return locked
    const { event, membership, version } = locked.value
    if (isAuthorOf(actor, version)) return refuse({ code: "own_proposal" })
    if (!mayCheckVersion(actor, membership, authorsOf(version))) return refuse({ code: "not_allowed" })
    if (version.status !== "PUBLISHED" || !version.urgent) return refuse({ code: "not_urgent" })
    if (version.checkedAt) return refuse({ code: "already_checked" })
    const checked = { checkerId: actorId(actor), checkerName: actor.name, checkedAt: now }
    await tx.planVersion.update({
      where: { id: versionId },
      data: { ...checked, returnReason: wrong || null },
      select: { id: true },
    })
    await writeAudit(tx, actor, {
      eventId: event.id,
      action: "version.check_after",
      subject: { kind: "version", id: versionId, title: event.title },
      after: wrong === "" ? {} : { wrong },
    })
    return accept({ number: version.number ?? 0 })
  })
